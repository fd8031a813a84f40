import { setTimeout as delay } from "node:timers/promises";
import { drainLossText } from "../../../../packages/conversation/unstored-warnings.ts";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { prepareDrain, readDrainReport } from "../../drain-report.ts";
import { readProcess } from "../../gateway-process.ts";
import { CommandFailure, explain } from "../command-failure.ts";
import { signalGateway } from "../signal-gateway.ts";

const PAUSE_MS = 100;

// `diminuendo` has checked the arguments, and has set DATA_DIR.
const dataDir = process.env["DATA_DIR"] || "./data";
const isJson = process.argv.includes("--json");
const acceptsLoss = process.argv.includes("--accept-loss");
try {
  const record = await readProcess(dataDir);
  const pid = signalGateway(dataDir, record, 0);
  prepareDrain(dataDir, acceptsLoss ? record : null);
  signalGateway(dataDir, record, "SIGQUIT");
  const waits = !process.argv.includes("--no-wait");
  if (!isJson) process.stderr.write("The gateway is being drained. It exits when its running turns have ended.\n");
  if (waits) await whenExited(pid, record);
  if (isJson) process.stdout.write(`${JSON.stringify({ ended: waits })}\n`);
  else if (waits) process.stdout.write("The gateway has exited.\n");
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}

/** @throws CommandFailure if the gateway keeps running, was killed, or has left files that are only on its disk */
async function whenExited(pid: number, record: string | null): Promise<void> {
  while (isRunning(pid) && (await readProcess(dataDir)) === record) {
    const report = readDrainReport(dataDir);
    if (report?.state === "blocked" && !acceptsLoss) throw new CommandFailure(drainLossText(report.sessionIds, false));
    await delay(PAUSE_MS);
  }
  const report = readDrainReport(dataDir);
  if (report?.state !== "exited")
    throw new CommandFailure("The gateway was killed before it was drained, or its disk is full. Start it again on this data folder.");
  if (report.sessionIds.length === 0) return;
  const loss = drainLossText(report.sessionIds, true);
  if (!acceptsLoss) throw new CommandFailure(loss);
  process.stderr.write(`${loss}\n`);
}

/** Does not use the lock of the folder: testing it could keep the next gateway from starting. */
function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
