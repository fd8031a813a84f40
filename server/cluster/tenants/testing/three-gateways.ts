import { ADA, apiOf, OPERATOR } from "../../../features/tenants/testing/test-tenants.ts";
import type { TestGatewayOptions } from "../../../test/fixtures/test-gateway.ts";
import { startTestCluster } from "../../testing/test-cluster.ts";

/** Starts three gateways whose operator is Olga. `ada` and `operator` are their REST interfaces at each gateway. */
export async function startThreeGateways({ config, ...options }: TestGatewayOptions = {}) {
  const cluster = await startTestCluster();
  const start = async ({ config: own, ...further }: TestGatewayOptions = {}) => {
    const gateway = await cluster.start({ withTokens: true, ...options, ...further, config: { operators: ["olga"], ...config, ...own } });
    return { ...gateway, ada: apiOf(gateway.url, ADA), operator: apiOf(gateway.url, OPERATOR) };
  };
  const all = await Promise.all([start(), start(), start()]);
  const [a, b, c] = all;
  return { cluster, start, all, a, b, c };
}

/** Returns the statuses of replies in ascending order. */
export async function statusesOf(replies: readonly Promise<{ status: number }>[]): Promise<number[]> {
  return (await Promise.all(replies)).map(({ status }) => status).sort();
}
