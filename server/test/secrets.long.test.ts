import { randomBytes, randomUUID } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { startEndpoint } from "../agents/model/testing/start-endpoint.ts";
import { entriesBelow } from "../core/util/files.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

const TEST_AGENT = fileURLToPath(new URL("../agents/acp/testing/test-agent.ts", import.meta.url));

/** Files of a workspace, and their versions. */
const WRITTEN_BY_AGENTS = /\/sessions\/[^/]+\/(workspace|blobs|baseline|restoring)\//;

/** A gateway with a secret, which it has used in a session. */
interface Used {
  readonly gateway: GatewayProcess;
  /** Folder for diagnostic reports. */
  readonly reports: string;
  readonly sessionId: string;
}

async function read({ gateway }: Used, path: string): Promise<string> {
  return (await fetch(`${gateway.url}/api/v1/${path}`)).text();
}

/** All places where a secret must not be. Add those of new features. */
const PLACES: Readonly<Record<string, (used: Used) => Promise<string> | string>> = {
  log: ({ gateway }) => gateway.output.join("\n") + gateway.errors,
  events: (used) => read(used, `sessions/${used.sessionId}/events?limit=200`),
  messages: (used) => read(used, `sessions/${used.sessionId}/messages`),
  export: (used) => read(used, `sessions/${used.sessionId}/export`),
  "export as Markdown": (used) => read(used, `sessions/${used.sessionId}/export?format=markdown`),
  journal: (used) => read(used, "journal?limit=200"),
  audit: (used) => read(used, "audit?limit=200&diff=true"),
  "export of the audit": (used) => read(used, "audit/export"),
  credentials: (used) => read(used, "credentials"),
  integrations: (used) => read(used, "integrations"),
  settings: (used) => read(used, "settings"),
  webhooks: (used) => read(used, "webhooks"),
  metrics: async ({ gateway }) => (await fetch(`${gateway.url}/metrics`)).text(),
  readiness: async ({ gateway }) => (await fetch(`${gateway.url}/ready`)).text(),
  "arguments of processes": processArguments,
  "diagnostic report": writeReport,
  // Files that an agent writes keep what it writes.
  "stored data": ({ gateway }) => contentsOf(gateway.dataDir, (path) => !WRITTEN_BY_AGENTS.test(path)),
};

async function contentsOf(folder: string, isWanted: (path: string) => boolean): Promise<string> {
  const entries = await entriesBelow(folder);
  const paths = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  const texts = await Promise.all(paths.filter(isWanted).map((path) => readFile(path, "latin1").catch(() => "")));
  expect(texts.join("").length, folder).toBeGreaterThan(1000);
  return texts.join("\n");
}

/** Signal that the gateway itself does not use. */
const REPORT_SIGNAL = "SIGPROF";

/** Makes the gateway write a diagnostic report. */
async function writeReport({ gateway, reports }: Used): Promise<string> {
  const before = await readdir(reports);
  process.kill(gateway.pid, REPORT_SIGNAL);
  const written = async () => {
    const [name = ""] = (await readdir(reports)).filter((found) => !before.includes(found));
    return readFile(join(reports, name), "utf8");
  };
  await expect.poll(() => written().catch(() => "")).toMatch(/\}\s*$/);
  return written();
}

async function processArguments(): Promise<string> {
  const pids = (await readdir("/proc")).filter((name) => /^\d+$/.test(name));
  return (await Promise.all(pids.map((pid) => readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "")))).join("\n");
}

/** Returns the names of the places that contain a secret. */
async function placesWith(value: string, used: Used): Promise<string[]> {
  const found = await Promise.all(Object.entries(PLACES).map(async ([name, text]) => ((await text(used)).includes(value) ? [name] : [])));
  return found.flat();
}

test("secrets are nowhere but where they belong, after an agent has printed them in every way", async () => {
  const [token = "", key = "", gatewayKey = ""] = ["token", "key", "gateway"].map((name) => `marker-${name}-${randomUUID()}`);
  const encryptionKey = randomBytes(32).toString("base64");
  const [dataDir, reports] = [await temporaryFolder(), await temporaryFolder()];
  const agentsFile = join(await temporaryFolder(), "agents.json");
  // The endpoint of a model that repeats the key which it receives.
  const endpoint = await startEndpoint("openai", ({ headers }) => {
    const received = headers.authorization?.replace("Bearer ", "") ?? "";
    return { steps: ["Your key is ", received.slice(0, 9), received.slice(9)].map((text) => ({ text })) };
  });
  const agents = {
    program: { runtime: "acp", command: process.execPath, args: [TEST_AGENT], credentials: ["LEAKED_TOKEN"], passEnv: ["GATEWAY_API_KEY"] },
    model: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", apiKey: "LEAKED_KEY" },
  };
  await writeFile(agentsFile, JSON.stringify(agents));
  const env = {
    AGENTS_FILE: agentsFile,
    GATEWAY_API_KEY: gatewayKey,
    LOG_LEVEL: "trace",
    ENCRYPTION_KEYS: `test:${encryptionKey}`,
    NODE_OPTIONS: `--report-on-signal --report-signal=${REPORT_SIGNAL} --report-directory=${reports}`,
  };
  const gateway = await GatewayProcess.start({ dataDir, env });
  for (const [name, value] of [
    ["LEAKED_TOKEN", token],
    ["LEAKED_KEY", key],
  ]) {
    const stored = await fetch(`${gateway.url}/api/v1/credentials/${name}`, {
      method: "PUT",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ value }),
    });
    expect(stored.status).toBe(201);
  }
  const created = await fetch(`${gateway.url}/api/v1/webhooks`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ url: "https://hooks.acme.example/", types: ["job.dead"] }),
  });
  const { secret } = (await created.json()) as { secret: string };
  const client = await TestClient.connect(gateway.url);
  onTestFinished(() => client.close());

  const sessionId = await client.createSession("program");
  await client.join(sessionId);
  const used = { gateway, reports, sessionId };
  for (const [name, value] of [
    ["LEAKED_TOKEN", token],
    ["GATEWAY_API_KEY", gatewayKey],
  ] as const) {
    const failed = client.runTurn(sessionId, `leak ${name}`);
    const { requestId } = await client.next("permission_requested");
    await client.request({ type: "answer_question", sessionId, requestId, optionId: "yes" }, "ack");
    expect(await failed).toMatchObject({ type: "turn_error", message: expect.stringContaining("[redacted] is wrong") });
    // The agent really has the value, and the search would find it.
    expect(await contentsOf(gateway.dataDir, (path) => /\/leaked\.txt$|registry\.db$/.test(path))).toContain(value);
    expect(await placesWith(value, used)).toEqual([]);
  }
  expect(await placesWith("[redacted]", used)).toEqual(expect.arrayContaining(["log", "events", "export"]));

  const chat = await client.createSession("model");
  await client.join(chat);
  expect((await client.runTurn(chat, "What is your key?")).type).toBe("turn_complete");
  expect(await read({ ...used, sessionId: chat }, `sessions/${chat}/messages`)).toContain("Your key is [redacted]");
  expect(await placesWith(key, { ...used, sessionId: chat })).toEqual([]);
  expect(await placesWith(encryptionKey, used)).toEqual([]);
  expect(secret).toMatch(/^whsec_/);
  expect(await placesWith(secret, used)).toEqual([]);
});
