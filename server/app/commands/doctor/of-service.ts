import { existsSync } from "node:fs";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { SERVICE_SETTINGS } from "../../hidden-paths.ts";
import { installationOf, OWN_ROOT } from "../../versions/installation.ts";
import { CommandFailure, explain } from "../command-failure.ts";
import { asService, expectSystemd, runProgram } from "../install/service.ts";

try {
  expectSystemd();
  if (!existsSync(SERVICE_SETTINGS)) throw new CommandFailure("The service is not installed. Install it with: diminuendo install URL");
  const options = process.argv.includes("--json") ? ["--json"] : [];
  const { isOk, stdout, stderr } = runProgram(asService(installationOf(OWN_ROOT), "doctor", ...options));
  process.stdout.write(stdout);
  process.stderr.write(stderr);
  if (!isOk) process.exitCode = EXIT_FAILURE;
} catch (error) {
  process.stderr.write(`${explain(error)}\n`);
  process.exitCode = EXIT_FAILURE;
}
