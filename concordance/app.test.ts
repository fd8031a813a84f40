import { stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type ClientOptions, ConcordanceClient, ConnectionError } from "#concordance-client";
import { directFetchTrusting } from "../packages/network/fetch.ts";
import { asAnotherUser } from "../scripts/test/another-user.ts";
import { freePort } from "../scripts/test/free-port.ts";
import { LeaderLink } from "./api/leader-link.ts";
import { type App, startApp } from "./app.ts";
import { failureOf } from "./command/failure.ts";
import { readOptions } from "./config/options.ts";
import { createLogger } from "./observability/logger.ts";
import { seedStatus } from "./startup/seed-status.ts";
import { createAuthority, createCertificate, type KeyPair } from "./testing/certificates.ts";
import { kv, rest } from "./testing/rest.ts";
import { temporaryFolder } from "./testing/temporary-folder.ts";
import { verifiedCredentials } from "./tls/credentials.ts";
import type { Caller } from "./wire/dial.ts";

const NEVER = new AbortController().signal;
const PATIENT = { timeout: 30_000 };

async function start(args: readonly string[], log: string[] = []): Promise<App> {
  const options = readOptions(["--listen=127.0.0.1:0", "--election-ms=2000", "--data-dir", await temporaryFolder(), ...args], {});
  const app = await startApp(options, createLogger("info", null, { write: (line) => log.push(line) }), NEVER);
  onTestFinished(() => app.close());
  return app;
}

function clientOf(address: string, options: Partial<ClientOptions> = {}): ConcordanceClient {
  const client = new ConcordanceClient({ addresses: [address], apiKey: "dev", ...options });
  onTestFinished(() => client.close());
  return client;
}

/** Returns the first error of a client's connection. */
function problemOf(address: string, options: Partial<ClientOptions> = {}): Promise<string> {
  return new Promise((resolve) => {
    const client = clientOf(address, { ...options, onState: ({ problem }) => problem && resolve(problem.message) });
    client.status().catch(() => undefined);
  });
}

/** Asks for the status as a joining node does. */
function askAsNewNode(seed: string, caller: Partial<Caller>): Promise<unknown> {
  const link = new LeaderLink({ nodeId: null, key: "dev", oldKey: null, trust: null, ...caller });
  return seedStatus(seed, { link, logger: createLogger("silent", null), stopped: NEVER, onWaiting: () => undefined });
}

async function trusting(ca: KeyPair): Promise<Pick<Caller, "trust">> {
  const { trust } = await verifiedCredentials({ ...(await createCertificate(ca)), ca: ca.cert }, "127.0.0.1");
  return { trust: () => trust };
}

test("a node with a new key waits for one that has only the old key, joins it, forwards to it, and counts the old key", async () => {
  const [seed, address] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const log: string[] = [];
  const joined = start(["--listen", address, "--join", seed, "--api-key=new", "--old-api-key=o,ld", "--old-agent-key=reads"], log);
  await expect.poll(() => log.join(), PATIENT).toMatch(/ECONNREFUSED.*waiting for the node of --join/);
  expect(await rest(address, "GET", "/api/v1/health")).toMatchObject({ status: 200, body: { ok: true } });
  expect(await rest(address, "GET", "/api/v1/ready")).toMatchObject({ status: 503, body: { ok: false } });
  expect(await rest(address, "GET", kv("t"), { key: "new" })).toMatchObject({ body: { error: { code: "NO_LEADER" } } });
  await start(["--listen", seed, "--bootstrap", "--api-key=o,ld"]);
  await joined;

  const write = async (key: string) => (await rest(address, "PUT", kv("t", "k"), { key, body: { value: 1 } })).status;
  await expect.poll(() => write("new"), PATIENT).toBe(200);
  expect(await Promise.all(["o,ld", "o", "reads"].map(write))).toEqual([200, 401, 403]);
  const metrics = async () => (await rest(address, "GET", "/metrics", { key: "new" })).text;
  await expect.poll(metrics, PATIENT).toContain("concordance_open_peers 1");
  const reader = clientOf(address, { apiKey: "reads" });
  await reader.status();
  expect(await metrics()).toContain('old_key_uses_total{key="api"} 1');
  expect(await metrics()).toMatch(/old_key_connections{key="agent"} 1\n.*{key="peer"} 1/);
  reader.close();
  await expect.poll(metrics, PATIENT).toContain('old_key_connections{key="agent"} 0');

  await expect(askAsNewNode(seed, { key: "a", oldKey: "b" })).rejects.toThrow("it has another API key");
  await expect(askAsNewNode(seed, await trusting(await createAuthority()))).rejects.toThrow("it does not use TLS");
  expect(await problemOf(`https://${seed}`)).toContain("it does not use TLS");
});

test("nodes and clients use TLS, verify it, and follow a new authority without a restart", async () => {
  const folder = await temporaryFolder();
  const issue = async (ca: KeyPair) => {
    for (const [name, pem] of Object.entries({ ...(await createCertificate(ca)), ca: ca.cert })) await writeFile(join(folder, name), pem);
  };
  const [before, after] = await Promise.all([createAuthority(), createAuthority()]);
  await issue(before);
  const tls = ["cert", "key", "ca"].map((name) => `--tls-${name}=${join(folder, name)}`);
  const { address: leader } = await start([...tls, "--bootstrap"]);
  const byName = leader.replace("127.0.0.1", "localhost");
  await expect(clientOf(leader).status()).rejects.toThrow("This node requires TLS");
  await expect(askAsNewNode(leader, {})).rejects.toThrow("it requires TLS");
  await expect(askAsNewNode(leader, await trusting(after))).rejects.toThrow("its certificate was rejected");
  await expect(askAsNewNode(byName, await trusting(before))).rejects.toThrow("ALTNAME_INVALID");
  const untrusted = new ConnectionError(String(await problemOf(`https://${leader}`)));
  expect(failureOf(untrusted).message).toMatch(/not signed by a trusted authority.*--tls-ca/);
  expect(await problemOf(byName, { ca: before.cert })).toContain("does not match");
  expect(() => clientOf(`http://${leader}`, { ca: before.cert })).toThrow("cannot be combined with TLS");
  expect(() => clientOf(leader, { ca: "ca.crt" })).toThrow("not the path");

  let authority = before;
  const ca = () => authority.cert;
  const client = clientOf(leader, { ca, timeoutMs: PATIENT.timeout });
  authority = after;
  await issue(after);
  await client.status();
  const { address: follower } = await start([...tls, "--tls-mode=connect", "--join", leader, "--learner"]);
  await clientOf(`https://${follower}`, { ca }).set("t", "k", 1);
  const fetch = directFetchTrusting(ca);
  const put = { method: "PUT", headers: { authorization: "Bearer dev", "content-type": "application/json" }, body: '{"value":2}' };
  const target = `${kv("t", "k")}?forward=false`;
  expect((await fetch(`https://${follower}${target}`, put)).headers.get("location")).toBe(`https://${leader}${target}`);
  expect(await (await fetch(`https://${follower}${kv("t", "k")}`, put)).json()).toMatchObject({ version: 2 });
  const { text } = await rest(follower, "GET", "/metrics");
  expect(text).toContain("concordance_plain_accepted_total 1");
  expect(text).toMatch(/tls_expiry_timestamp_seconds{certificate="node"} \d{10}\n/);
});

test("another user can use only keys that were set, and cannot enter the data folder", async () => {
  const folder = join(await temporaryFolder(), "data");
  const node = await start(["--bootstrap", "--data-dir", folder]);
  const withKey = await start(["--bootstrap", "--api-key=secret"]);
  expect((await stat(folder)).mode & 0o777).toBe(0o700);
  const [url, urlWithKey] = [await asAnotherUser(`http://${node.address}`), await asAnotherUser(`http://${withKey.address}`)];
  const statusOf = async (at: string, key: string) =>
    (await fetch(`${at}/metrics`, { headers: { authorization: `Bearer ${key}` } })).status;
  expect([await statusOf(url, "dev"), await statusOf(url, "dev-agent"), await statusOf(urlWithKey, "dev-agent")]).toEqual([401, 401, 401]);
  expect(await problemOf(new URL(url).host)).toContain("default keys");
  expect(await statusOf(urlWithKey, "secret")).toBe(200);
});
