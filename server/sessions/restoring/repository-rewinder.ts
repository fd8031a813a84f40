import { readFile, rm } from "node:fs/promises";
import { safeMessage } from "../../core/security/error-message.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { PrivatePaths } from "../../files/workspace/versions/private-paths.ts";
import { type PathPermissions, restorePermissions } from "../../files/workspace/versions/write-version.ts";
import { removeTreeInside } from "../../files/workspace/workspace.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { Checkpoints } from "../git/checkpoints.ts";
import { GitError } from "../git/git.ts";
import { upToDateQuery } from "../history/history.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import { workspaceOf } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import { isRewoundAfter } from "./rewind-queries.ts";

/** The step of a rewind that follows the versions of files. */
export interface RepositoryStep {
  /** `seq` of the last event before those of the rewind. Absent if the step follows no rewind. */
  readonly afterSeq?: number;
  /** Checkpoint to restore. */
  readonly checkpoint?: string;
  /** Branch to check out. By default that of the checkpoint. */
  readonly branch?: string;
  /** Files that stay although the checkpoint lacks them. */
  readonly kept: readonly string[];
  /** Permissions that files get after git has written them. */
  readonly permissions?: PathPermissions;
  /** Whether `.git` is deleted. */
  readonly removes: boolean;
}

export interface RepositoryRewinderOptions extends Pick<SessionServices, "storage" | "logger"> {
  readonly checkpoints: Pick<Checkpoints, "restore" | "take">;
}

/**
 * Rewinds the repository of a workspace. The step is stored before the events of the rewind are committed, and removed when it is complete,
 * so that the next process repeats it after a crash.
 */
export class RepositoryRewinder {
  readonly #options: RepositoryRewinderOptions;

  constructor(options: RepositoryRewinderOptions) {
    this.#options = options;
  }

  /**
   * Runs the rest of a rewind, and then the step.
   *
   * @param rewind commits the events, and restores the versions of files
   * @returns the message of `checkpoint.failed` if the repository was not restored; otherwise null
   */
  async after(tenantId: string, session: SessionRuntime, step: RepositoryStep, rewind: () => Promise<void>): Promise<string | null> {
    await replaceFile(this.#fileOf(session), JSON.stringify(step));
    try {
      await rewind();
    } catch (error) {
      await this.resume(tenantId, session);
      throw error;
    }
    return this.#run(tenantId, session, step);
  }

  /**
   * Gives the workspace the state of a checkpoint, without a rewind. Call it between turns.
   *
   * @param kept see `RepositoryStep`
   * @returns the reason if that has failed; otherwise null
   */
  async replace(tenantId: string, session: SessionRuntime, checkpoint: string, kept: readonly string[]): Promise<string | null> {
    const { layout } = this.#options.storage;
    const permissions = await PrivatePaths.current(layout, session.record.id, workspaceOf(layout, session.record));
    return this.after(tenantId, session, { checkpoint, kept, permissions, removes: false }, async () => undefined);
  }

  /** Completes the step that was begun for a session, or discards it if the events of its rewind were not committed. */
  async resume(tenantId: string, session: SessionRuntime): Promise<void> {
    const text = await readFile(this.#fileOf(session), "utf8").catch(nullIfMissing);
    if (text === null) return;
    const step = JSON.parse(text) as RepositoryStep;
    const query = await upToDateQuery(this.#options.storage, session.record.id);
    if (step.afterSeq === undefined || (await isRewoundAfter(query, step.afterSeq))) await this.#run(tenantId, session, step);
    else await rm(this.#fileOf(session), { force: true });
  }

  async #run(tenantId: string, session: SessionRuntime, step: RepositoryStep): Promise<string | null> {
    const { afterSeq, checkpoint, branch, kept, permissions = [], removes } = step;
    const { storage, checkpoints } = this.#options;
    const { record } = session;
    const logger = this.#options.logger.child({ tenantId, sessionId: record.id });
    const attempt = async (summary: string, work: () => Promise<unknown>) => {
      try {
        await work();
        return null;
      } catch (error) {
        logger.warn({ error }, "rewinding a repository failed");
        const message = safeMessage(error instanceof GitError ? `${summary} ${error.message}` : summary);
        session.append([{ type: "checkpoint.failed", message }]);
        return message;
      }
    };
    const rewound = "The conversation and the file versions were rewound, but the repository was not.";
    const failure = await attempt(afterSeq === undefined ? "Writing the files has failed." : rewound, async () => {
      const damaged = checkpoint === undefined ? null : await checkpoints.restore(tenantId, record, checkpoint, undefined, kept, branch);
      await restorePermissions(workspaceOf(storage.layout, record), permissions);
      if (damaged !== null) {
        const message = `The repository was damaged, so the checkpoint was restored in a new one. Other branches and the stash are in ${damaged}.`;
        session.append([{ type: "checkpoint.failed", message }]);
      }
      if (removes) await removeTreeInside(workspaceOf(storage.layout, record), ".git");
    });
    // Otherwise the next turn reports what git has written as its own changes.
    if (checkpoint !== undefined) {
      await session.workspace
        .filesPlaced("")
        .catch((error: unknown) => logger.warn({ error }, "storing the versions of rewound files failed"));
    }
    await attempt("The state after the rewind was not stored.", () => checkpoints.take(tenantId, session));
    await session.log.whenCommitted(session.log.lastSeq);
    await rm(this.#fileOf(session), { force: true });
    return failure;
  }

  #fileOf({ record }: SessionRuntime): string {
    return this.#options.storage.layout.rewindStep(record.id);
  }
}
