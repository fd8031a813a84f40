import { EXIT_FAILURE } from "../../bootstrap.ts";
import { explain } from "../command-failure.ts";
import { stopGateway } from "../open/local-gateway.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
try {
  const dataDir = process.env["DATA_DIR"] ?? "";
  const isRunning = await stopGateway(dataDir);
  const text = isRunning ? "The gateway has stopped." : `No gateway runs on ${dataDir}.`;
  process.stdout.write(`${process.argv.includes("--json") ? JSON.stringify({ stopped: isRunning }) : text}\n`);
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}
