import { lstat, rename } from "node:fs/promises";
import { join } from "node:path";
import { type BulkheadPolicy, bulkhead } from "cockatiel";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { SessionRepository } from "../../../../generated/gateway/types.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { whenNotHeld } from "../../../core/util/work-guard.ts";
import { moveToWorkspace, statWorkspaceEntry } from "../../../files/workspace/workspace.ts";
import { readMember } from "../../../identity/people/members/member-store.ts";
import { GitError } from "../../../sessions/git/git.ts";
import type { GitSandboxes } from "../../../sessions/git/git-sandboxes.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { clone } from "./clone.ts";
import type { Origin } from "../../repositories/origins/origin.ts";
import type { Remotes } from "../../repositories/origins/remotes.ts";

export interface RepositoryClonesOptions {
  readonly remotes: Remotes;
  readonly originOf: (tenantId: string, repository: SessionRepository) => Promise<Origin>;
  readonly sandboxes: Pick<GitSandboxes, "use">;
  readonly storage: Storage;
  /** Returns the record of a session. @throws GatewayError SESSION_NOT_FOUND */
  readonly recordOf: (tenantId: string, sessionId: string) => Promise<SessionRecord>;
  /** Stores the state of a session's repository, and notifies the tenant. */
  readonly changed: (tenantId: string, sessionId: string, repository: SessionRepository) => Promise<void>;
  readonly log: Logger;
}

interface RunningClone {
  readonly stop: AbortController;
  /** Resolves with the reason if cloning has failed, else with null. */
  readonly done: Promise<string | null>;
}

/** Maximum number of clones of a tenant that run at a time. */
const CLONES_AT_ONCE = 4;
/** Steps of the progress that people see, in percent. */
const STEP = 5;
const CANCELLED = "Cloning the repository was cancelled.";

/** Clones the repositories of sessions into their workspaces, and reports the progress. */
export class RepositoryClones {
  readonly #options: RepositoryClonesOptions;
  readonly #running = new Map<string, RunningClone>();
  /** By tenant, so that a slow server delays nobody else. */
  readonly #queues = new Map<string, BulkheadPolicy>();
  #isClosing = false;

  constructor(options: RepositoryClonesOptions) {
    this.#options = options;
  }

  /** Whether the repository of a session is being cloned, or waits for that. */
  has(sessionId: string): boolean {
    return this.#running.has(sessionId);
  }

  /** Stops the clone of a session, and ends its access to the repository. */
  async end(sessionId: string): Promise<void> {
    this.#options.remotes.end(sessionId);
    const running = this.#running.get(sessionId);
    running?.stop.abort();
    await running?.done;
  }

  /** Stops all clones, and begins no further ones. */
  async close(): Promise<void> {
    this.#isClosing = true;
    await Promise.all([...this.#running.keys()].map((sessionId) => this.end(sessionId)));
  }

  /** Clones the repository of a session, unless that is running already. Resolves like `RunningClone.done`, and never rejects. */
  run(tenantId: string, sessionId: string): Promise<string | null> {
    const running = this.#running.get(sessionId);
    if (running !== undefined) return running.done;
    if (this.#isClosing) return Promise.resolve(CANCELLED);
    const stop = new AbortController();
    const done = this.#queueOf(tenantId)
      .execute(({ signal }) => this.#cloneAndReport(tenantId, sessionId, signal), stop.signal)
      // Only a clone that was stopped while it waited.
      .catch(() => CANCELLED)
      .finally(() => this.#running.delete(sessionId));
    this.#running.set(sessionId, { stop, done });
    return done;
  }

  #queueOf(tenantId: string): BulkheadPolicy {
    const queue = this.#queues.get(tenantId) ?? bulkhead(CLONES_AT_ONCE, Number.POSITIVE_INFINITY);
    this.#queues.set(tenantId, queue);
    return queue;
  }

  async #cloneAndReport(tenantId: string, sessionId: string, signal: AbortSignal): Promise<string | null> {
    const { recordOf, changed, log } = this.#options;
    try {
      const session = await recordOf(tenantId, sessionId);
      const { repository } = session;
      if (repository === null) return null;
      const { owner, name, ref } = repository;
      const cloning = { owner, name, ref, state: "cloning" } as const;
      if (repository.state !== "cloning") await changed(tenantId, sessionId, cloning);
      let shown = 0;
      const onProgress = (progress: number) => {
        if (progress < shown + STEP) return;
        shown = progress;
        changed(tenantId, sessionId, { ...cloning, progress }).catch((error: unknown) => {
          if (!signal.aborted) log.warn({ tenantId, sessionId, error }, "reporting the progress of a clone failed");
        });
      };
      const failure = await this.#cloneInto(tenantId, session, cloning, signal, onProgress).then(() => null, reasonOf);
      // A session that is deleted has no state, and one that the gateway interrupts continues after its restart.
      if (signal.aborted) return CANCELLED;
      await changed(tenantId, sessionId, {
        owner,
        name,
        ref,
        ...(failure === null ? { state: "ready" } : { state: "failed", message: failure }),
      });
      return failure;
    } catch (error) {
      log.warn({ tenantId, sessionId, error }, "cloning a repository failed");
      return "The repository could not be cloned. The gateway's log has the reason.";
    }
  }

  async #cloneInto(
    tenantId: string,
    session: SessionRecord,
    repository: SessionRepository,
    signal: AbortSignal,
    onProgress: (percent: number) => void,
  ): Promise<void> {
    const { remotes, originOf, sandboxes, storage } = this.#options;
    if ((await statWorkspaceEntry(storage.layout.workspace(session.id), ".git")) !== null) return;
    const author = await this.#authorOf(tenantId, session.createdBy);
    await remotes.forGateway(await originOf(tenantId, repository), async ({ url, environment, gitProxy }) => {
      await sandboxes.use(tenantId, session, { gitProxy }, async ({ sandbox, workspace, scratch }) => {
        const folder = join(scratch, "clone");
        await clone({
          sandbox,
          url,
          environment,
          ref: repository.ref,
          author,
          folder,
          maxBytes: LIMITS.cloneBytes,
          timeoutMs: LIMITS.cloneTimeout,
          signal,
          onProgress,
        });
        // Nothing may change the folder between its check and its move.
        await sandbox.close();
        await place(folder, workspace);
      });
    });
  }

  /** Returns the address by which the commits of a session name its creator. */
  async #authorOf(tenantId: string, userId: string): Promise<string> {
    return (await readMember(this.#options.storage, tenantId, userId))?.email || userId;
  }
}

/** Moves a complete clone to the workspace at once, so that a gateway that is killed leaves no part of it there. */
async function place(folder: string, workspace: string): Promise<void> {
  for (const path of [folder, join(folder, ".git")]) {
    if (!(await lstat(path)).isDirectory()) throw new GitError("The clone of the repository is incomplete.");
  }
  await whenNotHeld();
  try {
    await rename(folder, workspace);
  } catch (error) {
    if (!["ENOTEMPTY", "EEXIST"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    // A fork has its files already. Against the clone, they are changes that are not committed.
    await moveToWorkspace(workspace, ".git", join(folder, ".git"));
  }
}

/** Returns the reason of a failure that people may see. @throws any other error */
function reasonOf(error: unknown): string {
  if (error instanceof GitError || error instanceof GatewayError) return error.message;
  throw error;
}
