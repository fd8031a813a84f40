import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { AgentSignIn } from "../../../../generated/gateway/types.ts";
import { signInAgentEntry } from "../../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { createLogger } from "../../../core/observability/logger.ts";
import { ON_DISK } from "../../../core/util/small-files.ts";
import { SharedRefresh } from "../../../sessions/sign-ins/shared-refresh.ts";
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
  const { signIns } = front.cluster.storage.layout;
  expect(await ON_DISK.read(join(signIns, ...(await ON_DISK.list(signIns)), ".sign-in-agent/account.json"))).toBe("");
  await first.close();

  const later = await start("worker");
  expect(await call("POST", "agents/agent/check")).toMatchObject({ ready: true });
  const client = await front.connect(ADA);
  const sessionId = await client.createSession("agent");
  await client.join(sessionId);
  expect(await client.runTurn(sessionId, "go")).toMatchObject({ finalText: expect.stringContaining("right-all") });
  await call("DELETE", "signed-in-agents/agent");
  expect(await ON_DISK.list(later.cluster.storage.layout.signIns)).toEqual([]);
  expect(await cluster.query("SELECT FROM key_files WHERE path LIKE 'sign-ins/%'")).toEqual([]);
});

test("workers that find a shared sign-in expired at the same time spend its refresh token once", async () => {
  let requests = 0;
  const provider = createServer((_request, response) => response.end(JSON.stringify({ access_token: `granted ${++requests}` })));
  await once(provider.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void provider.close());
  const [path, tokenUrl] = [".claude/.credentials.json", `http://127.0.0.1:${(provider.address() as AddressInfo).port}`];
  const cluster = await startCluster();
  const workers = await Promise.all([cluster.start(), cluster.start()]);
  const { files, layout } = workers[0].cluster.storage;
  const expired = JSON.stringify({ claudeAiOauth: { accessToken: "old", refreshToken: "once", expiresAt: 1 } });
  await files.keys.addFolder(join(layout.signIns, "claude@1"), new Map([[path, expired]]));
  const refreshing = workers.map(async ({ cluster: gateways }) => {
    const { storage } = gateways;
    const folder = join(storage.layout.signIns, "claude@1");
    const refresh = new SharedRefresh({ storage, gateways, logger: createLogger("silent"), filesInUse: async () => [] });
    expect(await refresh.takeOver({ path, source: { folder, path }, tokenUrl })).toMatchObject({ isKeptFresh: true });
    await refresh.close();
    expect(await ON_DISK.read(join(folder, path))).toContain("granted 1");
  });
  await Promise.all(refreshing);
});
