import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { SERVICE_SETTINGS } from "../../hidden-paths.ts";
import { COMMAND, nodeOf } from "../../versions/installation.ts";
import { CommandFailure } from "../command-failure.ts";

/** Name of the service, its user and its folder below /var/lib, as in `deploy/diminuendo.service`. */
export const SERVICE = "diminuendo";
const DATA_DIR = `/var/lib/${SERVICE}`;

export interface Outcome {
  readonly isOk: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program to its end. */
export function runProgram([program = "", ...args]: readonly string[]): Outcome {
  const { status, stdout, stderr, error } = spawnSync(program, args, { cwd: "/", encoding: "utf8" });
  return error === undefined ? { isOk: status === 0, stdout, stderr } : { isOk: false, stdout: "", stderr: `${error.message}\n` };
}

/** @throws CommandFailure unless this process can manage services */
export function expectSystemd(): void {
  if (!existsSync("/run/systemd/system")) throw new CommandFailure("This command needs systemd, which does not run on this machine.");
  if (process.getuid?.() !== 0) throw new CommandFailure("Run this command as root.");
}

/** Returns the command line that runs `diminuendo` with the user, the folder and the variables of the service. */
export function asService(installation: string, ...args: string[]): string[] {
  const properties = [
    `User=${SERVICE}`,
    `StateDirectory=${SERVICE}`,
    "StateDirectoryMode=0700",
    `WorkingDirectory=${DATA_DIR}`,
    `Environment=NODE_ENV=production DATA_DIR=${DATA_DIR}`,
    `EnvironmentFile=${SERVICE_SETTINGS}`,
    "UMask=0077",
  ];
  const options = ["--quiet", "--wait", "--pipe", "--collect", ...properties.map((property) => `--property=${property}`)];
  return ["systemd-run", ...options, nodeOf(installation), join(installation, COMMAND), ...args];
}
