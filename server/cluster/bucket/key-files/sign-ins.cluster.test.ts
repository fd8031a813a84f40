import { join } from "node:path";
import { expect, test } from "vitest";
import type { AgentSignIn } from "../../../../generated/gateway/types.ts";
import { signInAgentEntry } from "../../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { writeHomeFile } from "../../../agents/home/home-files.ts";
import { checkSubscriptions } from "../../../app/commands/doctor/check-subscriptions.ts";
import { readConfig } from "../../../core/config/environment.ts";
import { ON_DISK } from "../../../core/util/small-files.ts";
import { useBucketClusters } from "../../testing/seaweedfs-cluster.ts";

const startCluster = useBucketClusters();
const ADA = "acme~ada";

test("an agent is tested, signed in and out through a front, also for a worker that joins later", async () => {
  const cluster = await startCluster();
  const start = (GATEWAY_ROLE: string, fields = {}) => {
    const catalogue = new AgentCatalogue({ agent: { ...signInAgentEntry(), outlivesGateway: false, ...fields } });
    return cluster.start({ catalogue, withTokens: true, env: { GATEWAY_ROLE }, config: { operators: ["ada"] } });
  };
  const front = await start("front", { args: ["--no-such-option"] });
  const call = async (method: string, path: string, body?: object) =>
    (await front.request(method, `/api/v1/${path}`, { token: ADA, body })).json().catch(() => null);
  await call("GET", "me");
  const signIn = () => call("POST", "agent-sign-ins", { agentType: "agent", methodId: "printed" });
  expect(await signIn()).toMatchObject({ code: "AGENT_UNAVAILABLE" });
  expect(await call("POST", "agents/agent/check")).toMatchObject({ ready: false, message: expect.stringContaining("No worker") });
  expect(await call("GET", "agent-programs")).toHaveProperty("items");

  const first = await start("worker");
  const path = `agent-sign-ins/${((await signIn()) as AgentSignIn).id}`;
  await expect.poll(() => call("GET", path)).toMatchObject({ needsCode: true });
  await call("POST", `${path}/code`, { code: "right-all" });
  await expect.poll(() => call("GET", path)).toMatchObject({ status: "complete" });
  expect(await call("GET", "signed-in-agents")).toMatchObject({ items: [{ agentType: "agent" }] });
  const signIns = front.cluster.storage.layout.personalSignIns("acme", "ada");
  expect(await ON_DISK.read(join(signIns, ...(await ON_DISK.list(signIns)), ".sign-in-agent/account.json"))).toBe("");
  await first.close();

  const later = await start("worker");
  expect(await call("POST", "agents/agent/check")).toMatchObject({ ready: true });
  const client = await front.connect(ADA);
  const sessionId = await client.createSession("agent");
  await client.join(sessionId);
  expect(await client.runTurn(sessionId, "go")).toMatchObject({ finalText: expect.stringContaining("right-all") });
  await call("DELETE", "signed-in-agents/agent");
  expect(await ON_DISK.list(later.cluster.storage.layout.personalSignIns("acme", "ada"))).toEqual([]);
  expect(await cluster.query("SELECT FROM key_files WHERE path LIKE '%sign-ins/%'")).toEqual([]);
});

test("an operator claims an unused sign-in through a front, and its refreshed tokens reach the other workers", async () => {
  const cluster = await startCluster();
  const start = (GATEWAY_ROLE: string) => cluster.start({ withTokens: true, env: { GATEWAY_ROLE }, config: { operators: ["ada"] } });
  const [front, one, other] = await Promise.all([start("front"), start("worker"), start("worker")]);
  const { files, layout } = one.cluster.storage;
  await files.keys.addFolder(join(layout.signIns, "agent@1"), new Map([[".agent/token", "first"]]));
  await front.request("GET", "/api/v1/me", { token: ADA });
  expect((await front.request("POST", "/api/v1/signed-in-agents/agent/claim", { token: ADA })).status).toBe(204);
  const [name = ""] = await ON_DISK.list(layout.personalSignIns("acme", "ada"));
  const folderAt = (worker: typeof one) => join(worker.cluster.storage.layout.personalSignIns("acme", "ada"), name);
  const read = () => ON_DISK.read(join(folderAt(other), ".agent/token"));
  expect([await read(), await ON_DISK.list(layout.signIns)]).toEqual(["first", []]);
  await writeHomeFile(folderAt(one), ".agent/token", "refreshed");
  await expect.poll(read).toBe("refreshed");
});

test("doctor lists the automations of all tenants that need a key", async () => {
  const cluster = await startCluster();
  const agent = signInAgentEntry();
  const gateway = await cluster.start({ catalogue: new AgentCatalogue({ agent }), withTokens: true });
  const body = { name: "Nightly", agentType: "agent", prompt: "Go" };
  expect((await gateway.request("POST", "/api/v1/automations", { token: ADA, body })).status).toBe(201);
  const agentsFile = join(gateway.dataDir, "agents.json");
  await ON_DISK.write(agentsFile, JSON.stringify({ agent }));
  const [finding] = await checkSubscriptions(
    { ...readConfig({ DATABASE_URL: cluster.databaseUrl, FILES_DIR: cluster.filesDir }), devMode: false, agentsFile },
    {},
  );
  expect(finding?.message).toContain('automation "Nightly" of acme: agent');
});
