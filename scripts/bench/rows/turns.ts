import { join } from "node:path";
import { report } from "../result.ts";
import { alternate, compare, type Sample } from "../whole/compare.ts";
import { BURST, firstTurn, type Joined, PACED_TURNS, pacedTurnCpu, runTurns, times } from "../whole/echo-load.ts";
import { CHECKOUTS, type MeasuredGateway, withGateway } from "../whole/gateway.ts";
import { ROUNDS, size } from "../whole/settings.ts";
import { costOf, diskKiB } from "../whole/usage.ts";

/*
 * Measures the CPU time and the disk space of turns of the echo agent.
 */

const LONG_SESSIONS = size(20, 1);
const NEW_SESSIONS = size(300, 2);
const BURST_TURNS = LONG_SESSIONS * BURST;
const ALL_TURNS = LONG_SESSIONS + PACED_TURNS + BURST_TURNS + NEW_SESSIONS;

const samples = await alternate(ROUNDS, CHECKOUTS, (checkout) => withGateway(checkout, measure));
report({
  row: "turns",
  figures: compare(samples, [
    { key: "paced", name: "echo turn at 10 a second, CPU time", unit: "ms", maxRatio: 0.45 },
    { key: "burst", name: "echo turn back to back, CPU time", unit: "ms" },
    { key: "written", name: "the same, written to files and sockets", unit: "KiB" },
    { key: "first", name: "new connection, session and first turn, CPU time", unit: "ms" },
    { key: "turnDisk", name: "disk per turn", unit: "KiB", maxRatio: 0.65 },
    { key: "sessionDisk", name: "disk per session with one turn", unit: "KiB" },
  ]),
});
process.exit(0);

async function measure(gateway: MeasuredGateway): Promise<Sample<"paced" | "burst" | "written" | "first" | "turnDisk" | "sessionDisk">> {
  const { pid, port, dataDir } = gateway;
  const long = await times(LONG_SESSIONS, () => firstTurn(port));
  const paced = await pacedTurnCpu(gateway);
  const burst = await costOf(pid, async () => {
    for (const session of long) await runTurns(session, BURST);
  });
  const short: Joined[] = [];
  const first = await costOf(pid, async () => {
    while (short.length < NEW_SESSIONS) {
      const session = await firstTurn(port);
      session.client.close();
      short.push(session);
    }
  });
  await gateway.stop();
  const folder = join(dataDir, "sessions");
  const meanDisk = (sessions: Joined[]) => diskKiB(...sessions.map(({ sessionId }) => join(folder, sessionId))) / sessions.length;
  const sessionDisk = meanDisk(short);
  return {
    paced,
    burst: burst.cpuMs / BURST_TURNS,
    written: burst.writtenKiB / BURST_TURNS,
    first: first.cpuMs / NEW_SESSIONS,
    turnDisk: (meanDisk(long) - sessionDisk) / BURST + (diskKiB(dataDir) - diskKiB(folder)) / ALL_TURNS,
    sessionDisk,
  };
}
