import { expect, onTestFinished } from "vitest";
import type { TestGateway, TestGatewayOptions } from "../../../test/fixtures/test-gateway.ts";
import { type ClusterGateway, startTestCluster, type TestCluster } from "../../testing/test-cluster.ts";

export const ADA = "acme~ada";
/** Options of `expect.poll` for a busy machine. */
export const PATIENT = { interval: 25 };
/** Time by which the clock of a gateway that takes no jobs is behind, in ms. */
export const BEHIND_MS = 60 * 60 * 1000;

/** Two gateways, so that a test decides what happens where. */
export interface TwoGateways {
  readonly cluster: TestCluster;
  /** Takes no jobs, because none is due by its clock. Sessions that a test creates there stay there. */
  readonly owner: ClusterGateway;
  /** Takes all jobs. */
  readonly worker: ClusterGateway;
}

/** Starts two gateways. The test fails if either logs a warning. */
export async function startTwoGateways(options: TestGatewayOptions = {}): Promise<TwoGateways> {
  const cluster = await startTestCluster();
  const warnings: string[] = [];
  const shared = { withTokens: true, logLevel: "warn", logTo: (line: string) => void warnings.push(line), ...options };
  const [owner, worker] = await Promise.all([cluster.start({ ...shared, now: () => Date.now() - BEHIND_MS }), cluster.start(shared)]);
  await Promise.all([owner, worker].flatMap(({ app, cluster: { membership } }) => [app.opened, membership.refresh()]));
  // On a busy machine, the configuration store loses its connection and reconnects.
  onTestFinished(() => expect(warnings.filter((line) => !line.includes("configuration store"))).toEqual([]));
  return { cluster, owner, worker };
}

/** Sends a request as Ada that must succeed. Returns the body of the answer. */
export async function ask<Body>(gateway: Pick<TestGateway, "url">, method: string, path: string, body?: object): Promise<Body> {
  const headers = { authorization: `Bearer ${ADA}`, ...(body && { "content-type": "application/json" }) };
  const response = await fetch(`${gateway.url}/api/v1${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
  const text = await response.text();
  expect(response.ok, text).toBe(true);
  return (text === "" ? {} : JSON.parse(text)) as Body;
}
