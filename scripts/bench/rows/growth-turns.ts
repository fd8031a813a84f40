import { GatewayClient } from "../gateway-client.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { type Figure, percentile, report } from "../result.ts";
import { BURST, firstTurn, joinSession, runTurns, times } from "../whole/echo-load.ts";
import { withGateway } from "../whole/gateway.ts";
import { size } from "../whole/settings.ts";
import { usageOf } from "../whole/usage.ts";

/*
 * Measures whether resident memory reaches a plateau while turns run without a pause.
 */

const SESSIONS = size(20, 2);
const STAGES = 5;
const TURNS_PER_STAGE = size(20_000, 4);

const memory = await withGateway(CHECKOUT, async ({ pid, port }) => {
  const sessions = await times(SESSIONS, () => firstTurn(port));
  for (const { client } of sessions) client.close();
  const medians: number[] = [];
  while (medians.length < STAGES) {
    const readings: number[] = [];
    for (let turns = 0; turns < TURNS_PER_STAGE; turns += SESSIONS * BURST) {
      await Promise.all(sessions.map(({ sessionId }) => visit(port, sessionId)));
      readings.push((await usageOf(pid)).residentMiB);
    }
    medians.push(percentile(readings, 0.5));
  }
  return medians;
});
const stages = memory.map((value, stage): Figure => {
  return { name: `memory, up to ${((stage + 1) * TURNS_PER_STAGE).toLocaleString("en-US")} turns`, value, unit: "MiB" };
});
const growth = Number(memory.at(-1)) / Number(memory[2]);
report({
  row: "growth-turns",
  figures: [...stages, { name: "the last fifth against the third", value: growth, unit: "×", target: { at: "most", value: 1.05 } }],
});
process.exit(0);

async function visit(port: number, sessionId: string): Promise<void> {
  const client = await GatewayClient.connect(port);
  await runTurns(await joinSession(client, sessionId), BURST);
  client.close();
}
