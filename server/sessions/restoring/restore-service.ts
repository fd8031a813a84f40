import type { RestoreFileReceived, RestoringHandlers, RewindSessionReceived } from "../../../generated/gateway/handlers.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { SessionRewound } from "../../../generated/gateway/types.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { type KeepAnswer, keepNothing } from "../../core/storage/kept-answer.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { modeField } from "../../files/workspace/file-mode.ts";
import type { FilesService } from "../../files/workspace/files-service.ts";
import { obstaclesOf } from "../../files/workspace/obstacles.ts";
import type { RestoreTarget } from "../../files/workspace/staged-restore.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";
import type { CopyRemover } from "../agent/copy-remover.ts";
import type { Query } from "../history/history.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionRuntime } from "../session-runtime.ts";
import { workspaceOf } from "../workspace-of.ts";
import { planRewind } from "./rewind-plan.ts";
import { countUnversionedChanges, startOfTurn, type TurnStart, wasLastTurnInterrupted } from "./rewind-queries.ts";

export interface RestoreServiceOptions {
  storage: Storage;
  files: FilesService;
  copies: Pick<CopyRemover, "after">;
  logger: Logger;
}

/** Restores earlier versions of files, and rewinds turns. */
export class RestoreService implements RestoringHandlers<SessionCall> {
  readonly #options: RestoreServiceOptions;

  constructor(options: RestoreServiceOptions) {
    this.#options = options;
  }

  async restoreFile({ type, sessionId, path, iteration }: RestoreFileReceived, call: SessionCall) {
    await this.restoreVersion(path, iteration, call);
    return { messageType: type, sessionId };
  }

  /** @param keep returns the answer to store with the change, by the ID of the turn; null if the request has no key */
  async rewindSession({ type, sessionId, turnId }: RewindSessionReceived, call: SessionCall, keep: KeepAnswer<string> = keepNothing) {
    const { session, membership } = call;
    await session.scope.admit(call);
    // Check it first, so that the agent is not shut down in vain.
    if (!session.isBusy) await this.#startOf(turnId, session);
    await persisted(session, (onRecorded) =>
      session.betweenTurns(true, async () => {
        const { query, start } = await this.#startOf(turnId, session);
        const afterSeq = start.seq - 1;
        const plan = await planRewind(this.#options.storage.layout, session.record, query, start);
        if (await wasLastTurnInterrupted(query, afterSeq)) {
          const restored = new Set(plan.targets.map(({ path }) => path));
          for (const path of await session.unrecordedFiles()) if (!restored.has(path)) plan.left.add(path);
        }
        const unversioned = await countUnversionedChanges(query);
        const { userId } = membership;
        const options = { afterSeq: session.log.lastSeq, forgetsAgent: true };
        await this.#options.copies.after(call, "rewound", () =>
          session.restoreFiles(
            plan.targets,
            options,
            async (files, left) => {
              session.append([
                { type: "session_rewound", fromTurnId: turnId, afterSeq, userId, ...leftFields([...plan.left, ...left], unversioned) },
                ...files.map((file) => ({ type: "file_restored" as const, ...file, userId })),
              ]);
              session.log.keepAnswer(keep(turnId));
              await onRecorded();
            },
            this.#loggerOf(call),
          ),
        );
      }),
    );
    return { messageType: type, sessionId, turnId };
  }

  /**
   * Restores a version of a file, and returns the number of the new version.
   *
   * @param keep returns the answer to store with the change, by this number; null if the request has no key
   * @throws GatewayError FILE_NOT_FOUND, ITERATION_NOT_FOUND, FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE, TURN_IN_PROGRESS,
   * SESSION_ARCHIVED, CONFLICT
   */
  async restoreVersion(given: string, iteration: number, call: SessionCall, keep: KeepAnswer<number> = keepNothing): Promise<number> {
    const { session, membership } = call;
    await session.scope.admit(call);
    const path = normalizePath(given);
    let newest = iteration;
    await persisted(session, (onRecorded) =>
      session.betweenTurns(false, async () => {
        const versions = await this.#options.files.iterations(session, path);
        const version = versions.find((one) => one.iteration === iteration);
        if (version === undefined) throw new GatewayError("ITERATION_NOT_FOUND", `The file has no iteration ${iteration}.`);
        const obstacles = await obstaclesOf(workspaceOf(this.#options.storage.layout, session.record), path, new Set());
        if (obstacles === null) throw new GatewayError("CONFLICT", "Another file is in the way of this one. Move or delete it first.");
        const mode = await this.#options.files.modeOf(session, path, iteration);
        newest = versions.at(-1)?.iteration ?? iteration;
        const target: RestoreTarget = { path, size: version.size, hash: version.hash, ...modeField(mode), obstacles };
        await session.restoreFiles(
          [target],
          { afterSeq: session.log.lastSeq, forgetsAgent: false },
          async (files, left) => {
            if (left.length > 0) {
              throw new GatewayError("FILE_TOO_LARGE", `The content is not stored: it exceeds ${LIMITS.iterationBytes} bytes.`);
            }
            session.append(files.map((file) => ({ type: "file_restored" as const, ...file, userId: membership.userId })));
            newest = files[0]?.iteration ?? newest;
            session.log.keepAnswer(keep(newest));
            await onRecorded();
          },
          this.#loggerOf(call),
        );
      }),
    );
    return newest;
  }

  /** @throws GatewayError NOT_FOUND if the conversation has no such turn */
  async #startOf(turnId: string, { record: { id: sessionId }, log }: SessionRuntime): Promise<{ query: Query; start: TurnStart }> {
    const { storage } = this.#options;
    await storage.applyWal({ sessionId });
    const query: Query = (sql, params) => storage.query({ kind: "session", sessionId }, sql, params);
    const start = log.committedSeq === 0 ? null : await startOfTurn(query, turnId);
    if (start === null) throw new GatewayError("NOT_FOUND", "The conversation has no such turn.", { sessionId });
    return { query, start };
  }

  #loggerOf({ session, membership }: SessionCall): Logger {
    return this.#options.logger.child({ tenantId: membership.tenantId, sessionId: session.record.id });
  }
}

/**
 * Returns the fields of `session_rewound` for the files that a rewind has left alone.
 *
 * @param unnamed number of further files
 */
function leftFields(paths: readonly string[], unnamed: number): Pick<SessionRewound, "filesLeft" | "pathsLeft"> {
  const named = [...new Set(paths)].sort();
  if (named.length + unnamed === 0) return {};
  return { filesLeft: named.length + unnamed, ...(named.length === 0 ? {} : { pathsLeft: named.slice(0, LIMITS.rewindPaths) }) };
}

/**
 * Runs a change, and waits until it is complete. If the disk is full after its events were appended, the change continues in the
 * background when there is space.
 *
 * @param run calls `onRecorded` after it has appended the events, and waits for it
 * @throws StorageError `delayed`
 */
async function persisted(session: SessionRuntime, run: (onRecorded: () => Promise<void>) => Promise<void>): Promise<void> {
  const stalled = Promise.withResolvers<never>();
  const complete = run(async () => {
    session.log.whenPersisted().catch(stalled.reject);
    await session.log.whenCommitted(session.log.lastSeq);
  });
  stalled.promise.catch(() => undefined);
  complete.catch(() => undefined);
  await Promise.race([complete, stalled.promise]);
}
