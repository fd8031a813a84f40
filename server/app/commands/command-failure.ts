import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { writeProblemOf } from "../../../packages/event-log/folder-access.ts";
import { CLUSTER_FILE, GATEWAY_FILE } from "../../core/storage/data-folder/layout.ts";

/** A command cannot be carried out. The message explains why, and what to do. */
export class CommandFailure extends Error {
  override readonly name = "CommandFailure";
}

/** Returns the message for whoever runs the command. @throws the error itself if it is a fault of the program */
export function explain(error: unknown): string {
  if (error instanceof CommandFailure) return error.message;
  const { code = "", message } = error as Error & { code?: string };
  if (/^SQLITE_(READONLY|CANTOPEN|PERM|AUTH)/.test(code)) {
    return `This user may not change the gateway's data (${message}). Run the command as the gateway's user.`;
  }
  if (code.startsWith("SQLITE_")) return `The gateway's data cannot be changed: ${message}.`;
  throw error;
}

/**
 * Checks that a command can write to the data folder. A missing folder is no problem, unless the command has to create it.
 *
 * @throws CommandFailure
 */
export function expectWritable(dataDir: string, { creates = false } = {}): void {
  const problem = writeProblemOf(dataDir);
  if (problem === null || (!creates && isMissing(dataDir))) return;
  throw new CommandFailure(`${problem} Run the command as the gateway's user, or check the folder's path and owner.`);
}

/** Rejects the folder of a cluster, for a command that runs without `DATABASE_URL`. @throws CommandFailure */
export function expectSingleGateway(dataDir: string): void {
  if (![GATEWAY_FILE, CLUSTER_FILE].some((name) => existsSync(join(dataDir, name)))) return;
  throw new CommandFailure(`${dataDir} belongs to a cluster. Set DATABASE_URL, and OBJECTS_URL or FILES_DIR, as for its gateways.`);
}

function isMissing(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false }) === undefined;
  } catch {
    return false;
  }
}
