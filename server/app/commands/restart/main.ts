import { setTimeout as delay } from "node:timers/promises";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { KEEPS_RUNNING, readProcess, takeRejectedRestart } from "../../gateway-process.ts";
import { installationOf, linkedVersion, OWN_ROOT } from "../../versions/installation.ts";
import { CommandFailure, explain } from "../command-failure.ts";
import { signalGateway } from "../signal-gateway.ts";

/** Time in which a gateway has to be back, in ms. An upgrade also migrates the data, and may fall back. */
const TIMEOUT_MS = linkedVersion(installationOf(OWN_ROOT), "fallback") === null ? 60_000 : 600_000;
const PAUSE_MS = 50;

// `diminuendo` has checked the arguments, and has set DATA_DIR.
try {
  await restartGateway(process.env["DATA_DIR"] || "./data");
  process.stdout.write(process.argv.includes("--json") ? '{"restarted":true}\n' : "The gateway has restarted.\n");
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}

/**
 * Lets the gateway of a data folder start again, and waits until it is back.
 *
 * @throws CommandFailure if none runs, its configuration is invalid, or it does not start again
 */
async function restartGateway(dataDir: string): Promise<void> {
  const before = await readProcess(dataDir);
  await takeRejectedRestart(dataDir);
  signalGateway(dataDir, before, "SIGUSR2");
  const deadline = performance.now() + TIMEOUT_MS;
  while ((await readProcess(dataDir)) === before) {
    const problems = await takeRejectedRestart(dataDir);
    if (problems !== null) throw new CommandFailure(`${problems}\n${KEEPS_RUNNING}`);
    if (performance.now() > deadline)
      throw new CommandFailure(`The gateway was told to restart, but is not back after ${TIMEOUT_MS / 1000} seconds. See its log.`);
    await delay(PAUSE_MS);
  }
}
