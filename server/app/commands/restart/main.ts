import { EXIT_FAILURE } from "../../bootstrap.ts";
import { explain } from "../operator/command-failure.ts";
import { restartGateway } from "./restart-gateway.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
try {
  await restartGateway(process.env["DATA_DIR"] || "./data");
  process.stdout.write(process.argv.includes("--json") ? '{"restarted":true}\n' : "The gateway has restarted.\n");
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}
