import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { chmod, link, mkdir, symlink, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readConfig } from "../../../core/config/environment.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { checkAgents as check } from "./check-agents.ts";
import { checkDisk, spaceFinding } from "./check-disk.ts";
import { checkPort } from "./check-port.ts";
import { checkAudience, checkIssuers, checkStore } from "./check-services.ts";
import { checkSizes } from "./check-sizes.ts";

const MIB = 1024 * 1024;
const host = "127.0.0.1";

async function checkAgents(file: string | null, env: Record<string, string>) {
  return check(readConfig({ ...env, DATA_DIR: await temporaryFolder(), ...(file && { AGENTS_FILE: file }) }), env);
}

/** A web server that is no gateway. */
async function otherProgram(): Promise<number> {
  const server = createServer((_request, response) => response.end("hello"));
  onTestFinished(() => void server.close());
  await once(server.listen(0, host), "listening");
  return (server.address() as AddressInfo).port;
}

test("a port is free, used by a gateway, or used by something else", async () => {
  expect(await checkPort({ host, port: 0 })).toMatchObject([{ status: "ok" }]);
  const { url } = await useGateway();
  const running = await checkPort({ host, port: Number(new URL(url).port) });
  expect(running[0]).toEqual({ check: "port", status: "ok", message: `A gateway is running at ${url}.` });
  expect(running.slice(1).map(({ check, status }) => [check, status])).toContainEqual(["storage", "ok"]);
  expect(await checkPort({ host, port: await otherProgram() })).toMatchObject([
    { status: "failed", remedy: expect.stringContaining("PORT") },
  ]);
});

test("the public address counts as reached only if the gateway responds there", async () => {
  const { url } = await useGateway();
  const atAddress = async (publicUrl: string) => (await checkPort({ host, port: Number(new URL(url).port) }, publicUrl)).at(-1);
  expect(await atAddress(url)).toMatchObject({ status: "ok", message: expect.stringContaining("can be reached") });
  expect(await atAddress(`http://${host}:${await otherProgram()}`)).toMatchObject({
    status: "warning",
    message: expect.stringContaining("status 200 from another program"),
  });
});

test("an agent needs its program and its variables", async () => {
  const folder = await temporaryFolder();
  const file = join(folder, "agents.json");
  await writeFile(join(folder, "helper"), "#!/bin/sh\n");
  await chmod(join(folder, "helper"), 0o755);
  const agents = { whole: { passEnv: ["KEY"] }, keyless: { passEnv: ["OTHER"] }, missing: { command: "no-such-program" } };
  const entries = Object.entries(agents).map(([name, fields]) => [name, { runtime: "acp", command: "helper", ...fields }]);
  await writeFile(file, JSON.stringify(Object.fromEntries(entries)));
  const findings = await checkAgents(file, { PATH: `/nowhere:${folder}`, KEY: "k" });
  expect(findings.map(({ status }) => status)).toEqual(["ok", "warning", "warning"]);
  expect(findings.map(({ message }) => message).join()).toMatch(/OTHER[\s\S]*no-such-program/);
  expect(await checkAgents(join(folder, "none.json"), {})).toMatchObject([
    { status: "failed", message: expect.stringContaining("ENOENT") },
  ]);
  expect(await checkAgents(null, {})).toMatchObject([{ status: "ok" }]);
});

test("an unknown field of an agent is a problem", async () => {
  const file = join(await temporaryFolder(), "agents.json");
  await writeFile(file, JSON.stringify({ mine: { runtime: "ensemble", api: "openai", model: "m", tool: [] } }));
  expect(await checkAgents(file, {})).toMatchObject([
    { status: "failed", message: `AGENTS_FILE: ${file}: "mine": tool is not a known field. The nearest known one is tools.` },
    { status: "ok" },
  ]);
});

test("ASSISTANT_MODEL adds the assistant beside a file, and is a problem if the file has that entry", async () => {
  const [file, env] = [join(await temporaryFolder(), "agents.json"), { OPENAI_API_KEY: "o", ASSISTANT_MODEL: "mine" }];
  await writeFile(file, "{}");
  expect(await checkAgents(file, env)).toMatchObject([{ message: "assistant uses the model mine." }]);
  await writeFile(file, JSON.stringify({ assistant: { runtime: "demo", script: "echo" } }));
  expect(await checkAgents(file, env)).toMatchObject([{ status: "failed", message: expect.stringContaining("ASSISTANT_MODEL") }]);
});

test("a data folder that does not exist yet has the space of the one above it", async () => {
  const folder = await temporaryFolder();
  expect((await checkDisk(join(folder, "a/b"))).message).toContain(join(folder, "a/b"));
  expect(spaceFinding("/data", 1024 * MIB).status).toBe("ok");
  expect(spaceFinding("/data", 1024 * MIB - 1).status).toBe("warning");
  expect(spaceFinding("/data", 100 * MIB).status).toBe("warning");
  expect(spaceFinding("/data", 100 * MIB - 1)).toMatchObject({ status: "failed", message: "/data has 99 MiB of free space." });
});

test("a store or an issuer that cannot be reached is named", async () => {
  const address = `127.0.0.1:${await otherProgram()}`;
  expect(await checkStore({ concordance: null })).toMatchObject({ status: "ok" });
  expect(await checkStore({ concordance: { addresses: [address], apiKey: "dev" } })).toMatchObject({
    status: "warning",
    message: expect.stringContaining(address),
  });
  const withoutIssuer = { authUrl: null, jwksUrl: null, namedIssuers: [], builtinIdentity: null };
  const inDevMode = (checksUser: boolean) => checkIssuers({ ...withoutIssuer, devMode: true, checksUser });
  expect(await inDevMode(true)).toMatchObject([{ status: "ok", message: expect.stringContaining("only your system user") }]);
  expect(await inDevMode(false)).toMatchObject([{ status: "ok", message: expect.stringContaining("everyone on this machine") }]);
  const builtinIdentity = { publicUrl: "https://agents.example.com", smtpUrl: null, isOpen: false, providerNetworks: [], mailFrom: "" };
  const own = await checkIssuers({ ...withoutIssuer, devMode: false, checksUser: false, builtinIdentity });
  expect(own).toMatchObject([{ status: "ok", message: expect.stringContaining(builtinIdentity.publicUrl) }]);
  const issuer = await checkIssuers({
    devMode: false,
    checksUser: false,
    authUrl: `http://${address}`,
    jwksUrl: null,
    namedIssuers: [],
    builtinIdentity: null,
  });
  expect(issuer).toMatchObject([{ status: "failed", message: expect.stringContaining(address) }]);
});

test("an external issuer needs an audience, either configured or stored", async () => {
  const config = { devMode: false, authUrl: "https://id.example", authAudience: null, dataDir: await temporaryFolder(), cluster: null };
  expect(await checkAudience(config)).toMatchObject([{ status: "failed", message: expect.stringContaining("AUTH_AUDIENCE") }]);
  expect(await checkAudience({ ...config, authAudience: "*" })).toEqual([]);
  await writeFile(join(config.dataDir, "audiences.json"), '{"https://id.example":["gateway"]}');
  expect(await checkAudience(config)).toEqual([]);
});

test("an OPENAI_BASE_URL that the assistant does not use is a warning", async () => {
  const env = { OPENAI_API_KEY: "o", OPENAI_BASE_URL: "https://a.example/v1" };
  expect(await checkAgents(null, env)).toMatchObject([{ status: "ok" }, { status: "warning" }]);
  expect(await checkAgents(null, { ...env, ASSISTANT_PROVIDER: "openai" })).toMatchObject([{ status: "ok" }]);
});

test("sizes count each file once, and list the largest session first, without its name", async () => {
  const gateway = await startTestGateway();
  const client = await gateway.connect();
  const [small, large] = [await client.createSession(), await client.createSession("echo", { name: "Layoffs" })];
  const empty = await client.createSession();
  await gateway.close();
  for (const id of [small, large]) await mkdir(gateway.workspaceOf(id), { recursive: true });
  const file = join(gateway.workspaceOf(large), "data");
  await writeFile(file, randomBytes(2 * MIB));
  await writeFile(join(gateway.workspaceOf(small), "data"), "small");
  await link(file, `${file}2`);
  await symlink(gateway.workspaceOf(large), join(gateway.workspaceOf(small), "link"));
  const config = { dataDir: gateway.dataDir, cluster: null };
  const [tenants, sessions] = await checkSizes(config);
  expect(tenants?.message).toMatch(/dev: sessions 2(\.\d)? MiB, package caches 0 bytes/);
  expect(sessions?.message).toMatch(new RegExp(`MiB  ${large} of dev\n.*  ${small} of dev$`));
  expect(sessions?.message).not.toContain(empty);
  expect((await checkSizes(config, 0)).at(-1)).toMatchObject({ status: "warning", message: expect.stringContaining("incomplete") });
});
