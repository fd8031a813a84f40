import { setTimeout as delay } from "node:timers/promises";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { readProcess } from "../../gateway-process.ts";
import { explain } from "../command-failure.ts";
import { signalGateway } from "../signal-gateway.ts";

const PAUSE_MS = 100;

// `diminuendo` has checked the arguments, and has set DATA_DIR.
const dataDir = process.env["DATA_DIR"] || "./data";
const isJson = process.argv.includes("--json");
try {
  const record = await readProcess(dataDir);
  const pid = signalGateway(dataDir, record, "SIGQUIT");
  const waits = !process.argv.includes("--no-wait");
  if (!isJson) process.stderr.write("The gateway is being drained. It exits when its running turns have ended.\n");
  while (waits && isRunning(pid) && (await readProcess(dataDir)) === record) await delay(PAUSE_MS);
  if (isJson) process.stdout.write(`${JSON.stringify({ ended: waits })}\n`);
  else if (waits) process.stdout.write("The gateway has exited.\n");
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}

/** Does not use the lock of the folder: testing it could keep the next gateway from starting. */
function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
