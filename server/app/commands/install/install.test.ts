import { appendFileSync, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { expect, test } from "vitest";
import { readConfig } from "../../../core/config/environment.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { OWN_ROOT } from "../../versions/installation.ts";
import { type InstallOptions, install } from "./install.ts";

const PUBLIC_URL = "https://agents.example.com";
const LINK = `${PUBLIC_URL}/join#token`;
const INSTALLATION = "/usr/lib/node_modules/diminuendo";
const [ENVIRONMENT, UNIT] = ["etc/diminuendo/environment", "etc/systemd/system/diminuendo.service"];
const [CADDYFILE, SITE] = ["etc/caddy/Caddyfile", "etc/caddy/diminuendo.caddy"];

/** Returns a machine with Caddy, whose programs only record their command lines. */
async function newMachine() {
  const root = await temporaryFolder();
  mkdirSync(join(root, "etc/caddy"), { recursive: true });
  writeFileSync(join(root, CADDYFILE), "wiki.example.com {\n}\n");
  const state = { commands: [] as string[], failing: /^id /, operators: "[]", isReady: true };
  const run = (words: readonly string[]) => {
    const line = words.join(" ");
    state.commands.push(line);
    const isOk = !state.failing.test(line);
    return { isOk, stdout: isOk ? (line.endsWith("invite") ? `${LINK}\n` : state.operators) : "", stderr: isOk ? "" : "It has failed.\n" };
  };
  const machine = { root, run, becomesReady: async () => state.isReady, report: () => undefined };
  const usual = { installation: INSTALLATION, templates: join(OWN_ROOT, "deploy"), publicUrl: PUBLIC_URL, usesCaddy: true };
  return {
    state,
    path: (name: string) => join(root, name),
    read: (name: string) => readFileSync(join(root, name), "utf8"),
    install: (options: Partial<InstallOptions> = {}) => install(machine, { ...usual, ...options }),
  };
}

test("a package becomes a service behind Caddy, and a repetition keeps the operator's changes", async () => {
  const { state, path, read, install } = await newMachine();
  expect(await install()).toBe(LINK);
  expect(readConfig({ NODE_ENV: "production", ...parseEnv(read(ENVIRONMENT)) })).toMatchObject({
    host: "127.0.0.1",
    builtinIdentity: { publicUrl: PUBLIC_URL },
    sandbox: { mode: "required" },
  });
  expect(statSync(path(ENVIRONMENT)).mode & 0o777).toBe(0o600);
  expect(read(UNIT)).toContain(`\nExecStart=${process.execPath} --no-parallel-scavenge ${INSTALLATION}/clients/cli/diminuendo.js start\n`);
  expect(read(UNIT)).toContain(`\nExecReload=${process.execPath} ${INSTALLATION}/clients/cli/diminuendo.js restart\n`);
  expect(read(SITE).replace(/\t#.*\n/, "")).toContain(`\n${PUBLIC_URL} {\n\trespond /metrics 404\n\treverse_proxy 127.0.0.1:8080 {`);
  // Commands run with the same settings as the service.
  const properties = state.commands.find((line) => line.endsWith("doctor"))?.match(/(?<=--property=)\S+/g) ?? expect.fail();
  for (const property of properties) expect(read(UNIT)).toContain(`\n${property}`);

  for (const name of [ENVIRONMENT, UNIT, SITE]) appendFileSync(path(name), "# mine\n");
  Object.assign(state, { commands: [], failing: /useradd|invite/, operators: "[{}]" });
  expect(await install()).toBeNull();
  expect(state.commands.filter((line) => state.failing.test(line))).toEqual([]);
  for (const name of [ENVIRONMENT, UNIT, SITE]) expect(read(name)).toMatch(/# mine\n$/);
  expect(read(CADDYFILE)).toBe(`wiki.example.com {\n}\n\nimport /${SITE}\n`);
  await expect(install({ publicUrl: "https://other.example.com" })).rejects.toThrow("another PUBLIC_URL");
});

test("nothing starts until doctor is satisfied, and Caddy gets the port that the operator has chosen meanwhile", async () => {
  const { state, path, read, install } = await newMachine();
  state.failing = /doctor$/;
  await expect(install()).rejects.toThrow(/It has failed.*repeat this command/s);
  expect(state.commands.join()).not.toContain("systemctl");
  appendFileSync(path(ENVIRONMENT), "PORT=9000\n");
  Object.assign(state, { failing: /^id /, isReady: false });
  await expect(install()).rejects.toThrow("not ready at 127.0.0.1:9000");
  state.isReady = true;
  await install();
  expect(read(SITE)).toContain("reverse_proxy 127.0.0.1:9000 {");
});

test("an installation that the service could not run gets no unit, and Caddy is optional", async () => {
  const { state, path, install } = await newMachine();
  await expect(install({ installation: "/opt/my tools" })).rejects.toThrow("without spaces");
  state.failing = /^runuser/;
  await expect(install()).rejects.toThrow("Install both for all users");
  expect(existsSync(path(UNIT))).toBe(false);
  state.failing = /caddy/;
  expect(await install({ usesCaddy: false })).toBe(LINK);
  expect(existsSync(path(SITE))).toBe(false);
});

test("an installation fails if its first owner gets no link, unless people sign in elsewhere", async () => {
  const { state, path, install } = await newMachine();
  state.failing = /invite$/;
  await expect(install()).rejects.toThrow(/It has failed.*repeat this command/s);
  appendFileSync(path(ENVIRONMENT), "AUTH_URL=https://id.example.com\n");
  expect(await install()).toBeNull();
});
