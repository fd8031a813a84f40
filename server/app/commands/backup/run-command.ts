import { constants } from "node:os";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { readClusterOfCommand } from "../../../core/config/cluster.ts";
import { readKeyRing } from "../../../core/config/environment.ts";
import type { Env } from "../../../core/config/variables.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { EXIT_FAILURE } from "../../bootstrap.ts";
import { CommandFailure, expectSingleGateway } from "../command-failure.ts";
import type { DataPlace } from "./back-up.ts";
import type { Report } from "./reports.ts";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** A shell adds the number of the signal that has ended a program to this. */
const EXIT_SIGNAL = 128;

/**
 * Runs `backup` or `restore`, and prints the result. A signal lets it remove what it has written.
 *
 * @param outcome sentence about the state after a failure
 */
export async function runCommand(isJson: boolean, outcome: string, run: (signal: AbortSignal) => Promise<Report>): Promise<void> {
  const interruption = new AbortController();
  for (const name of SIGNALS) process.on(name, () => interruption.abort(name));
  try {
    const { text, notes, json, isIncomplete } = await run(interruption.signal);
    process.stdout.write(`${isJson ? JSON.stringify(json) : text}\n`);
    if (!isJson) for (const note of notes) process.stderr.write(`${note}\n`);
    if (isIncomplete) process.exitCode = EXIT_FAILURE;
  } catch (error) {
    const signal = interruption.signal.reason as (typeof SIGNALS)[number] | undefined;
    process.stderr.write(`${signal === undefined ? explanationOf(error) : "Interrupted."} ${outcome}\n`);
    process.exitCode = signal === undefined ? EXIT_FAILURE : EXIT_SIGNAL + constants.signals[signal];
  }
}

/**
 * Returns where the data is.
 *
 * @param option value of `--data-dir`
 * @throws CommandFailure
 */
export async function locateData(env: Env, option: string | undefined): Promise<DataPlace> {
  const problems: string[] = [];
  const cluster = readClusterOfCommand(env, problems);
  const keys = readKeyRing(env, cluster?.filesBucket ? problems : []);
  if (problems.length > 0) throw new CommandFailure(problems.join(" "));
  // Whoever names a folder must not replace the data of a cluster instead.
  if (cluster !== null && option !== undefined) {
    throw new CommandFailure("--data-dir names a single gateway, but DATABASE_URL a cluster. Leave out one of them.");
  }
  if (cluster !== null) {
    const place = { dataDir: cluster.filesDir, databaseUrl: cluster.databaseUrl };
    if (cluster.filesBucket === null) return place;
    const { BucketTransfer } = await import("../../../cluster/move/bucket-transfer.ts");
    return { ...place, transfer: new BucketTransfer(cluster.filesBucket, keys) };
  }
  const dataDir = env["DATA_DIR"] || "./data";
  expectSingleGateway(dataDir);
  return { dataDir };
}

function explanationOf(error: unknown): string {
  const { code = "", message } = error as NodeJS.ErrnoException;
  if (error instanceof CommandFailure || error instanceof StorageError || error instanceof GatewayError) return message;
  if (/^(ENOSPC|EDQUOT|EFBIG|SQLITE_FULL|SQLITE_IOERR_(WRITE|SHMSIZE))$/.test(code))
    return `The disk is full, or takes no larger file (${code}).`;
  if (/^(EACCES|EPERM|SQLITE_(READONLY|CANTOPEN|PERM))/.test(code)) {
    return `This user lacks a permission (${message}). Run the command as the gateway's user, with an archive in a folder of that user.`;
  }
  return `The command has failed: ${message}.`;
}
