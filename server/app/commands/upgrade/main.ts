import { accessSync, constants, existsSync, realpathSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { syncDisk } from "../../../core/util/durable-files.ts";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { COMMAND, installationOf, OWN_ROOT } from "../../versions/installation.ts";
import { CommandFailure, explain } from "../command-failure.ts";
import { findGateway } from "./gateway.ts";
import { findSource } from "./install.ts";
import { upgrade } from "./upgrade.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
const { values, positionals } = parseArgs({
  options: { json: { type: "boolean" }, installation: { type: "string", default: OWN_ROOT }, "data-dir": { type: "string" } },
  allowPositionals: true,
});

// The gateway's user has to read the new files.
process.umask(0o022);
try {
  if (!existsSync(join(values.installation, COMMAND))) throw new CommandFailure(`Diminuendo is not installed in ${values.installation}.`);
  const installation = installationOf(realpathSync(values.installation));
  accessSync(installation, constants.W_OK);
  const gateway = await findGateway(resolve(process.env["DATA_DIR"] || "./data"));
  const { hash, install } = await findSource(installation, positionals[0]);
  // After a power cut, no symlink may lead to incomplete files.
  const source = { hash, install: (folder: string) => install(folder).then((root) => syncDisk(folder).then(() => root)) };
  const upgraded = await upgrade({ installation, gateway, source, report: (progress) => process.stderr.write(`${progress}\n`) });
  const text = `The gateway ${upgraded ? "now" : "already"} runs ${hash}.`;
  process.stdout.write(`${values.json ? JSON.stringify({ upgraded, hash }) : text}\n`);
} catch (error) {
  const { code, syscall, message } = error as NodeJS.ErrnoException;
  const hint = code === "EACCES" || code === "EPERM" ? " Run the command as root." : "";
  process.stderr.write(`${syscall === undefined ? explain(error) : `The upgrade has failed: ${message}.${hint}`}\n`);
  process.exitCode = EXIT_FAILURE;
}
