import { progress, report } from "../result.ts";
import { alternate, compare, forAllSystems, type Sample } from "../whole/compare.ts";
import { firstTurn, preparePacedTurns } from "../whole/echo-load.ts";
import { type MeasuredGateway, withCheckouts } from "../whole/gateway.ts";
import { rounds, size } from "../whole/settings.ts";
import { costOf } from "../whole/usage.ts";

/*
 * Measures the CPU time of turns of the echo agent, in sessions that exist and in new ones.
 */

const NEW_SESSIONS = size(100, 2);

const figures = await withCheckouts(async (gateways) => {
  const warm = await forAllSystems(gateways, preparePacedTurns);
  progress("echo turns");
  const paced = await alternate(rounds(), warm, async (measure) => ({ cpu: await measure() }));
  progress("new sessions");
  const created = await alternate(rounds(), gateways, newSessions);
  return [
    ...compare(paced, [{ key: "cpu", name: "echo turn at 10 a second, CPU time", unit: "ms" }]),
    ...compare(created, [{ key: "cpu", name: "new connection, session and echo turn, CPU time", unit: "ms" }]),
  ];
});
report({ row: "turns", figures });
process.exit(0);

async function newSessions({ pid, port }: MeasuredGateway): Promise<Sample<"cpu">> {
  const { cpuMs } = await costOf(pid, async () => {
    for (let count = 0; count < NEW_SESSIONS; count++) (await firstTurn(port)).client.close();
  });
  return { cpu: cpuMs / NEW_SESSIONS };
}
