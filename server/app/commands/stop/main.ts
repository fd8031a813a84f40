import { isFolderLocked } from "../../../core/storage/data-folder/folder-lock.ts";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { markStopped, readProcess } from "../../gateway-process.ts";
import { explain } from "../command-failure.ts";
import { waitFor } from "../open/local-gateway.ts";
import { signalGateway } from "../signal-gateway.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
try {
  const dataDir = process.env["DATA_DIR"] ?? "";
  const record = await readProcess(dataDir);
  const isRunning = record !== null && isFolderLocked(dataDir);
  if (isRunning) {
    signalGateway(dataDir, record, "SIGTERM");
    await waitFor(async () => (isFolderLocked(dataDir) ? null : true), "The gateway has not stopped. See its log.");
  }
  await markStopped(dataDir);
  const text = isRunning ? "The gateway has stopped." : `No gateway runs on ${dataDir}.`;
  process.stdout.write(`${process.argv.includes("--json") ? JSON.stringify({ stopped: isRunning }) : text}\n`);
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}
