import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { TreeChange } from "../../../sessions/changes/tree-diff.ts";
import { GitError, type GitExit, gitFailure } from "../../../sessions/git/git.ts";
import { FolderBackup } from "./folder-backup.ts";
import { fileDetails, type Staging } from "./staging.ts";

export interface FolderWrite {
  readonly changes: readonly TreeChange[];
  /** Runs the git command that writes them. */
  readonly write: (signal: AbortSignal) => Promise<GitExit>;
  /** Reverts what the command may have changed besides working files. */
  readonly revert?: () => Promise<unknown>;
}

/** Reasons that git gives before it writes. Files that differ from the backup then have the user's own changes. */
const NOT_BEGUN = /^(error|fatal): .*(would (be overwritten|be removed|lose)|not uptodate|index\.lock|Not possible to fast-forward)/;

/**
 * Writes all changes to the working files of the folder, or none. Git by itself stops halfway if a filter fails, or a file cannot be
 * created.
 *
 * @throws GitError; GatewayError INVALID_STATE if the earlier files cannot be restored either
 */
export async function writeFolder({ folder, scratch }: Staging, { changes, write, revert }: FolderWrite): Promise<void> {
  const paths = changes.map(({ bytes }) => bytes);
  const backup = await FolderBackup.take(folder, paths, scratch);
  const signal = AbortSignal.timeout(LIMITS.commitTimeout);
  const { exitCode, lines } = await write(signal).catch((error: unknown) => {
    if (signal.aborted) return { exitCode: null, lines: [`fatal: It took longer than ${LIMITS.commitTimeout / 60_000} minutes.`] };
    if (error instanceof GitError) return { exitCode: null, lines: [`fatal: ${error.message}`] };
    throw error;
  });
  if (exitCode === 0) return;
  if (!lines.some((line) => NOT_BEGUN.test(line))) {
    const left = await backup.restore();
    await revert?.();
    if (left.length > 0) {
      const summary = "The files cannot be written, and some could not be restored. Check them with git status.";
      throw new GatewayError("INVALID_STATE", gitFailure(summary, lines), { details: fileDetails("/how", left) });
    }
  }
  throw new GitError(gitFailure("The files cannot be written. Nothing was changed.", lines));
}
