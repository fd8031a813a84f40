import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { range, useSample } from "../../scripts/test/sample.ts";
import { testAgentEntry } from "../agents/acp/testing/start-test-agent.ts";
import { isRunning, startedWith } from "../agents/process/testing/processes.ts";
import { apiOf, filesWith, leaveMarks } from "../features/tenants/testing/test-tenants.ts";
import { readRows } from "./fixtures/disk-state.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";
import { TestIssuer } from "./fixtures/test-issuer.ts";

const KILLER = new URL("../features/tenants/testing/kill-in-purge.ts", import.meta.url).href;
const sample = useSample();
/** Numbers of completed steps, up to more than a purge has. */
const KILL_AFTER = sample.oneIn(4, range(0, 100));
const MARKER = "zqmarkerofacme";

test("a purge that is killed in each of its steps ends the agents, and leaves nothing of the tenant", async () => {
  const folder = await temporaryFolder();
  const [dataDir, agents, mark] = [join(folder, "data"), join(folder, "agents.json"), `--mark=${folder}`];
  await writeFile(agents, JSON.stringify({ test: testAgentEntry([mark]) }));
  const issuer = await TestIssuer.start();
  const tokenOf = (tenantId: string, sub: string) => issuer.token({ tenant_id: tenantId, sub });
  const [olga, ada, gil] = [await tokenOf("staff", "olga"), await tokenOf("acme", "ada"), await tokenOf("globex", "gil")];
  const access = { DEV_MODE: "false", AUTH_URL: issuer.url, AUTH_AUDIENCE: "*", OPERATORS: "olga" };
  const killer = { KILL_SEED: String(sample.seed), KILL_AFTER: JSON.stringify(KILL_AFTER), NODE_OPTIONS: `--import=${KILLER}` };
  const env = { ...access, AGENTS_FILE: agents, LOG_LEVEL: "error", ...killer };
  const gateway = await GatewayProcess.start({ dataDir, env });
  const operator = apiOf(gateway.url, olga);
  await leaveMarks(gateway.url, ada, MARKER);
  const neighbour = await leaveMarks(gateway.url, gil, "zqneighbour");
  const client = await TestClient.connect(gateway.url, ada);
  const sessionId = await client.createSession("test");
  await client.join(sessionId);
  for (const text of [`write note.txt ${MARKER}\nsay begun\nwait`, "say again\nwait", MARKER]) {
    await client.request({ type: "run_turn", sessionId, text, whenBusy: "queue" }, "ack");
  }
  await client.next("text_delta");

  // The agent runs in an agent host, which outlives the gateway.
  expect(startedWith(mark)).toHaveLength(1);
  await operator("POST", "tenants/acme/suspend");
  await expect.poll(() => startedWith(mark)).toEqual([]);
  await operator("POST", "tenants/acme/resume");
  await expect.poll(() => startedWith(mark)).toHaveLength(1);
  await operator("PATCH", "tenants/acme", { name: MARKER });
  // The kill may precede the answer.
  await operator("POST", "tenants/acme/purge", { name: MARKER }).catch(() => undefined);

  const stored = () => readRows<{ state: string; purged_steps: string }>(join(dataDir, "platform.db"), "SELECT * FROM tenants")[0];
  const killedAfter: string[][] = [];
  for (;;) {
    await expect.poll(() => !isRunning(gateway.pid) || stored()?.state === "purged").toBe(true);
    if (stored()?.state === "purged") break;
    killedAfter.push(JSON.parse(stored()?.purged_steps ?? ""));
    // It may die before it reports that it listens.
    await gateway.restart().catch(() => undefined);
  }
  expect(killedAfter.map(({ length }) => length)).toEqual(KILL_AFTER.slice(0, Math.max(2, killedAfter.length)));
  const steps = ["journal", "sessions", "files", "imports", "configuration", "keys", "registry", "platform"];
  if (sample.isFull) expect(killedAfter.at(-1)).toEqual(expect.arrayContaining(steps));

  expect(filesWith(dataDir, MARKER)).toEqual([]);
  expect(filesWith(dataDir, "acme").filter((path) => !/^(platform\.db|closed-tenants\.json)/.test(path))).toEqual([]);
  expect(startedWith(mark)).toEqual([]);
  await expect.poll(async () => (await apiOf(gateway.url, ada)("GET", "me")).status).toBe(410);
  expect((await apiOf(gateway.url, gil)("GET", "settings")).body).toEqual({ settings: { kept: "zqneighbour" } });
  expect(JSON.stringify((await apiOf(gateway.url, gil)("GET", `sessions/${neighbour.sessionId}/events`)).body)).toContain("zqneighbour");
  await gateway.end("SIGTERM");
});
