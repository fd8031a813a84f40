import { setTimeout as sleep } from "node:timers/promises";
import { GatewayClient } from "../gateway-client.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { report } from "../result.ts";
import { compare, type Sample } from "../whole/compare.ts";
import { firstTurn, preparePacedTurns, times } from "../whole/echo-load.ts";
import { type MeasuredGateway, withGateway } from "../whole/gateway.ts";
import { BASELINE, size } from "../whole/settings.ts";
import { costBetween, settle, usageOf } from "../whole/usage.ts";

/*
 * Measures a turn and a listing by name in a tenant with few sessions, and in one with many.
 */

const FEW = size(200, 10);
const MANY = size(20_000, 20);
/** Sessions that a connection creates: one with a turn, the others with a name. */
const GROUP = 10;
const CLIENTS = size(10, 1);
const LISTS = size(25, 2);

const many = await withGateway(CHECKOUT, (gateway) => measure(gateway, MANY));
const few = await withGateway(CHECKOUT, (gateway) => measure(gateway, FEW));
const baseline = BASELINE === undefined ? undefined : await withGateway(BASELINE, (gateway) => measure(gateway, MANY));
const sessions = `${MANY.toLocaleString("en-US")} sessions`;
const name = `${FEW} sessions`;
report({
  row: "growth-sessions",
  figures: compare(
    [many, baseline, few],
    [
      { key: "turn", name: `${sessions}: echo turn at 10 a second, CPU time`, unit: "ms", beside: [{ name }] },
      { key: "list", name: "listing by name, CPU time", unit: "ms", beside: [{ name, maxRatio: 1.5 }] },
    ],
  ),
});
process.exit(0);

async function measure(gateway: MeasuredGateway, sessions: number): Promise<Sample<"turn" | "list">> {
  for (let created = 0; created < sessions; created += CLIENTS * GROUP) {
    await times(CLIENTS, (index) => createGroup(gateway.port, created + index * GROUP));
  }
  await settle(gateway.pid, { maxMs: size(120_000, 0) });
  // V8 shrinks its heaps some time after a load, which would count for the few turns that are measured.
  await sleep(size(30_000, 0));
  const pacedTurnCpu = await preparePacedTurns(gateway);
  return { turn: await pacedTurnCpu(), list: await listingCpu(gateway) };
}

async function createGroup(port: number, first: number): Promise<void> {
  const { client } = await firstTurn(port);
  for (let index = 1; index < GROUP; index++) {
    await client.request({ type: "create_session", agentType: "echo", name: `Fix the failing test ${first + index}` });
  }
  client.close();
}

/** Lists by a name that no session has, so that a scan cannot end early. */
async function listingCpu({ pid, port }: MeasuredGateway): Promise<number> {
  const client = await GatewayClient.connect(port);
  const list = async () => {
    for (let count = 0; count < LISTS; count++) await client.request({ type: "list_sessions", query: "nothing" });
  };
  await list();
  const before = await settle(pid);
  await list();
  return costBetween(before, await usageOf(pid)).cpuMs / LISTS;
}
