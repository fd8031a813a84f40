import { onTestFinished } from "vitest";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import type { TestGatewayOptions } from "../../../test/fixtures/test-gateway.ts";
import { type CuttingProxy, startCuttingProxy } from "../../testing/cutting-proxy.ts";
import { type ClusterGateway, startTestCluster, type TestCluster } from "../../testing/test-cluster.ts";

export const ADA = "acme~ada";
export const BOB = "acme~bob";

/** Starts two gateways with scripted agents, and a session that the first one owns. */
export async function startPair(options: TestGatewayOptions = {}) {
  const cluster = await startTestCluster();
  const agents = new ScriptedAgents();
  const start = () => cluster.start({ withTokens: true, catalogue: agents.catalogue, ...options });
  const owner = await start();
  const other = await start();
  const direct = await owner.connect(ADA);
  const sessionId = await direct.createSession("scripted", { name: "first" });
  return { cluster, agents, start, owner, other, direct, sessionId };
}

/** Makes other gateways reach a gateway through a proxy that fails on demand. */
export async function cuttable(cluster: TestCluster, { cluster: { id, peerServer } }: ClusterGateway): Promise<CuttingProxy> {
  const proxy = await startCuttingProxy(peerServer.address);
  onTestFinished(() => proxy.close());
  await cluster.query("UPDATE gateways SET address = $2 WHERE id = $1", [id, `http://127.0.0.1:${proxy.port}`]);
  return proxy;
}

/** Makes a request, and returns its status and JSON body. */
export async function call(gateway: ClusterGateway, token: string, method: string, path: string, body?: unknown, headers = {}) {
  const response = await gateway.request(method, `/api/v1/${path}`, { token, headers, ...(body === undefined ? {} : { body }) });
  const text = await response.text();
  return { status: response.status, headers: response.headers, body: (text === "" ? {} : JSON.parse(text)) as Record<string, never> };
}
