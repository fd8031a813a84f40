import { existsSync } from "node:fs";
import { type BulkheadPolicy, bulkhead } from "cockatiel";
import type { SessionSource } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { SessionGit } from "../../sessions/session-git.ts";
import type { GitFields, SessionRecord } from "../../sessions/session-record.ts";
import { renameInClone } from "../remotes/branch-names.ts";
import { isUnconfigured } from "./clone-config.ts";
import type { WorkspaceFiller } from "./workspace-filler.ts";

export interface CloneQueueOptions extends Pick<ModuleContext, "logger"> {
  readonly filler: Pick<WorkspaceFiller, "fill">;
  readonly directory: Pick<SessionDirectory, "find">;
  readonly git: Pick<SessionGit, "checkpoints" | "sandboxes" | "setFields">;
  readonly layout: Layout;
}

interface RunningClone {
  readonly stop: AbortController;
  /** Resolves with the reason if cloning has failed, else with null. */
  readonly done: Promise<string | null>;
}

type CloneState = Pick<SessionSource, "state" | "progress" | "message"> & Partial<Pick<SessionSource, "ref" | "head">>;

/** Maximum number of clones of a tenant that run at a time. */
const CLONES_AT_ONCE = 4;
/** Steps of the progress that people see, in percent. */
const STEP = 5;
const CANCELLED = "Cloning the repository was cancelled.";

/** Clones the repositories of sessions in the background, and reports the progress. */
export class CloneQueue {
  readonly #options: CloneQueueOptions;
  readonly #running = new Map<string, RunningClone>();
  /** By tenant, so that a slow server delays nobody else. */
  readonly #queues = new Map<string, BulkheadPolicy>();
  #isClosing = false;

  constructor(options: CloneQueueOptions) {
    this.#options = options;
  }

  /** Whether the repository of a session is being cloned, or waits for that. */
  has(sessionId: string): boolean {
    return this.#running.has(sessionId);
  }

  /** Stops the clone of a session. */
  async end(sessionId: string): Promise<void> {
    const running = this.#running.get(sessionId);
    running?.stop.abort();
    await running?.done;
  }

  /** Stops all clones, and begins no further ones. */
  async close(): Promise<void> {
    this.#isClosing = true;
    await Promise.all([...this.#running.keys()].map((sessionId) => this.end(sessionId)));
  }

  /**
   * Clones the repository of a session, unless that is running already. Resolves like `RunningClone.done`, and never rejects.
   *
   * @param isPrepared whether nobody waits for it yet. It then takes no place of the tenant's other clones
   */
  run(tenantId: string, sessionId: string, isPrepared = false): Promise<string | null> {
    const running = this.#running.get(sessionId);
    if (running !== undefined) return running.done;
    if (this.#isClosing) return Promise.resolve(CANCELLED);
    const stop = new AbortController();
    const done = this.#queueOf(isPrepared ? `${tenantId}/prepared` : tenantId)
      .execute(({ signal }) => this.#cloneAndReport(tenantId, sessionId, signal), stop.signal)
      // Only a clone that was stopped while it waited.
      .catch(() => CANCELLED)
      .finally(() => this.#running.delete(sessionId));
    this.#running.set(sessionId, { stop, done });
    return done;
  }

  /**
   * Renames the branch of a prepared session in its record, which the caller stores, and in its clone. A running clone follows at its end.
   *
   * @throws GitError
   */
  async renameBranch(tenantId: string, record: SessionRecord, branch: string): Promise<void> {
    if (record.source === null) return;
    if (record.source.state === "ready") await this.#moveBranch(tenantId, record, record.source.branch, branch);
    record.source = { ...record.source, branch };
  }

  async #moveBranch(tenantId: string, record: SessionRecord, former: string, name: string): Promise<void> {
    if (former !== name) await this.#options.git.sandboxes.reuse(tenantId, record, (place) => renameInClone(place, former, name));
  }

  #queueOf(key: string): BulkheadPolicy {
    const queue = this.#queues.get(key) ?? bulkhead(CLONES_AT_ONCE, Number.POSITIVE_INFINITY);
    this.#queues.set(key, queue);
    return queue;
  }

  async #cloneAndReport(tenantId: string, sessionId: string, signal: AbortSignal): Promise<string | null> {
    const { filler, directory, git, layout, logger } = this.#options;
    const warn = (message: string) => (error: unknown) => {
      if (!signal.aborted) logger.warn({ tenantId, sessionId, error }, message);
    };
    let report = async (_state: CloneState): Promise<void> => undefined;
    try {
      const session = await directory.find(tenantId, sessionId);
      const { record } = session;
      if (session.isHeld) return CANCELLED;
      if (session.workspace.lacksFolder) await session.workspace.restoreFolder();
      if (!(await needsClone(layout, record))) return null;
      report = (next) => git.setFields(tenantId, sessionId, withState(record, next));
      if (record.source?.state !== "cloning") await report({ state: "cloning" });
      const first = record.source?.branch ?? "";
      let shown = 0;
      const { notes, checkout, ...start } = await filler.fill(tenantId, record, signal, (progress) => {
        if (progress < shown + STEP) return;
        shown = progress;
        report({ state: "cloning", progress }).catch(warn("reporting the progress of a clone failed"));
      });
      await git.checkpoints.take(tenantId, session, signal, checkout).catch(warn("the first checkpoint of a clone failed"));
      await session.workspace.cloned(signal).catch(warn("storing the first versions of files failed"));
      // A clone that is ready is never made again.
      await session.workspace.storeFolder();
      // Directly before the report, from which on `renameBranch` changes the clone itself.
      if (record.source !== null && record.source.branch !== first) await this.#moveBranch(tenantId, record, first, record.source.branch);
      if (signal.aborted) return CANCELLED;
      await report({ state: "ready", ...start, ...(notes.length > 0 && { message: safeMessage(notes.join("\n")) }) });
      const used = [layout.uncommitted(sessionId), layout.pendingSetup(sessionId)];
      await Promise.all(used.map((path) => removeTree(path))).catch(warn("removing the inputs of a clone failed"));
      return null;
    } catch (error) {
      // A session that is deleted has no state, and one that the gateway interrupts continues after its restart.
      if (signal.aborted || error instanceof OwnedElsewhereError) return CANCELLED;
      const isSafe = error instanceof GitError || error instanceof GatewayError;
      if (!isSafe) warn("cloning a repository failed")(error);
      const reason = isSafe ? error.message : "The gateway's log has the reason.";
      const message = safeMessage(`Cloning failed. ${reason}`);
      await report({ state: "failed", message }).catch(warn("reporting the failure of a clone failed"));
      return message;
    }
  }
}

/** Whether a session lacks its clone, or the settings of its clone: after an import, and after a rewind has created `.git` again. */
export async function needsClone(layout: Layout, { id, source }: SessionRecord): Promise<boolean> {
  if (source === null) return false;
  return source.state !== "ready" || existsSync(layout.pendingSetup(id)) || isUnconfigured(layout.workspace(id)).catch(() => false);
}

/** Returns the field of a session that shows the state of its clone. Pure. */
function withState({ source }: SessionRecord, next: CloneState): GitFields {
  if (source === null) return {};
  const { progress: _progress, message: _message, ...kept } = source;
  return { source: { ...kept, ...next } };
}
