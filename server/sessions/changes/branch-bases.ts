import { existsSync } from "node:fs";
import { join } from "node:path";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { namesIn } from "../../core/util/files.ts";
import type { Checkpoint } from "../git/checkpoint.ts";
import { OBJECT_ID } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import type { CheckpointedSession } from "../git/checkpoints.ts";
import { GitError } from "../git/git.ts";
import { mirroredRef, NAMESPACES, sessionBase } from "../git/session-base.ts";
import { mergeBase, mirrorTips, resolveRevisions } from "../git/store-queries.ts";
import type { SessionRecord } from "../session-record.ts";
import type { CheckpointHistory } from "./checkpoint-history.ts";
import { combinedBase } from "./trees.ts";

/** Access to the folders and servers that sessions were cloned from. */
export interface BaseRemotes {
  /** Updates the mirror of a session, and creates it if necessary. @throws GitError, GatewayError */
  refresh(tenantId: string, record: SessionRecord): Promise<void>;
  /** Returns `core.hooksPath` of the session's folder, relative to it; null if there is none. */
  hooksPath(tenantId: string, record: SessionRecord): Promise<string | null>;
  /**
   * Counts the commits up to one of a store that the remote of the session's folder lacks.
   *
   * @returns also their parents that the remote has; null if there are none, or the session cannot push to a folder's remote
   * @throws GitError
   */
  unpushed(tenantId: string, record: SessionRecord, store: string, commit: string): Promise<{ count: number; pushed: string[] } | null>;
}

/** The commit that the work of a session is compared with. */
export interface BranchBase {
  /** Null for the empty tree. */
  readonly commit: string | null;
  /** The commits that this one contains are not the session's. */
  readonly tip: string | null;
  /** Set if `commit` has commits of a folder's remotes: the merge bases with them, and that with the folder's own branch if it adds any. */
  readonly parts?: { readonly ofRemotes: readonly string[]; readonly ofFolder: string | null };
  readonly warning?: string;
}

export interface BranchBasesOptions extends Pick<ModuleContext, "logger"> {
  readonly layout: Layout;
  readonly remotes: BaseRemotes;
  readonly history: CheckpointHistory;
  /** By default `SHORT_WAIT_MS`. */
  readonly shortWaitMs?: number;
}

/** A checkpoint, and the store that has it. */
interface Stored {
  readonly store: CheckpointStore;
  readonly checkpoint: Checkpoint;
}

/** Time for which a review waits for the update of a mirror, and the further time if new commits of the base can change it, in ms. */
const SHORT_WAIT_MS = 2000;
const LONG_WAIT_MS = 20_000;

/** Finds the merge base that a pull request of a session would have. */
export class BranchBases {
  readonly #options: BranchBasesOptions;
  /** The longest wait that the running update of a mirror has outlasted. Further reviews do not repeat it. */
  readonly #overdue = new Map<string, number>();

  constructor(options: BranchBasesOptions) {
    this.#options = options;
  }

  /**
   * Like `find`, after updating the mirror. Has a warning if that fails, or takes long and continues in the background.
   *
   * @param reading may still be pending, so that the update overlaps with it
   */
  async fetchAndFind(tenantId: string, session: CheckpointedSession, reading: Stored | Promise<Stored>): Promise<BranchBase> {
    const { layout, shortWaitMs = SHORT_WAIT_MS } = this.#options;
    const base = sessionBase(layout, tenantId, session.record);
    if (base === null) return this.find(tenantId, session, await reading);
    const update = this.#update(tenantId, session.record);
    const [early, stored] = await Promise.all([this.#wait(base.mirror, update, shortWaitMs), reading]);
    const isNeeded = early === undefined && (await this.needsFetch(tenantId, session, stored));
    const failure = early === undefined ? await this.#wait(base.mirror, update, isNeeded ? LONG_WAIT_MS : 0) : early;
    const found = await this.find(tenantId, session, stored);
    if (failure === null) return found;
    const outdated = `New commits of ${baseName(session.record, base.ref)} may appear as changes.`;
    return { ...found, warning: [found.warning, outdated, failure ?? "The repository is still being fetched."].filter(Boolean).join(" ") };
  }

  /**
   * Whether the mirror is missing, or a checkpoint has commits that its base lacks. The remote's base may have them, because the agent has
   * merged it, or the user has merged the work. Without such commits, the merge base stays the same however far the base has advanced.
   */
  async needsFetch(tenantId: string, session: CheckpointedSession, stored: Stored): Promise<boolean> {
    const { head, merging = [] } = stored.checkpoint;
    const base = sessionBase(this.#options.layout, tenantId, session.record);
    if (base === null) return false;
    return !existsSync(base.mirror) || merging.length > 0 || (await this.find(tenantId, session, stored)).commit !== head;
  }

  /** Returns the base of a checkpoint, as the mirror is now. An unfinished merge counts as committed. */
  async find(tenantId: string, session: CheckpointedSession, { store, checkpoint }: Stored): Promise<BranchBase> {
    const { head, merging = [] } = checkpoint;
    const base = sessionBase(this.#options.layout, tenantId, session.record);
    if (base === null || !existsSync(base.mirror)) return this.#start(session, store, checkpoint);
    const name = baseName(session.record, base.ref);
    const remotes = base.remote === undefined ? await namesIn(join(base.mirror, NAMESPACES)) : [base.remote];
    const own = base.remote === undefined ? [`refs/heads/${name}`, `refs/tags/${name}`, ...(OBJECT_ID.test(name) ? [name] : [])] : [];
    const candidates = [...own, ...remotes.map((remote) => mirroredRef(remote, `refs/heads/${name}`)), mirroredRef(base.remote, "HEAD")];
    const tips = await mirrorTips(base.mirror, candidates);
    const tip = tips.find((found) => found !== null) ?? null;
    const commit = tip === null || head === null ? null : tip === head ? tip : await mergeBase(store.git, tip, head, ...merging);
    if (commit !== null && head !== null) {
      const ofFolder = tips.slice(0, own.length).includes(tip) ? commit : null;
      const remoteTips = tips.slice(own.length, -1).filter((found) => found !== null);
      const newer = await withRemotes(store, ofFolder, remoteTips, [head, ...merging]);
      if (newer !== null) return newer;
      if (tips.indexOf(tip) < candidates.length - 1) return { commit, tip };
      return { commit, tip, warning: `The branch ${name} no longer exists, so the files are compared with the default branch.` };
    }
    const start = await this.#start(session, store, checkpoint);
    // The repository has always been empty.
    if (tip === null && start.commit === null) return start;
    const cause = tip === null ? `The branch ${name} no longer exists` : `The session has no commit in common with ${name}`;
    return { ...start, warning: `${cause}, so the files are compared with the start of the session.` };
  }

  /** Returns why the update of a mirror has failed; null if it has succeeded. */
  async #update(tenantId: string, record: SessionRecord): Promise<string | null> {
    try {
      await this.#options.remotes.refresh(tenantId, record);
      return null;
    } catch (error) {
      if (error instanceof GitError || error instanceof GatewayError) return error.message;
      this.#options.logger.warn({ tenantId, sessionId: record.id, error }, "updating a mirror failed");
      return "The repository cannot be fetched.";
    }
  }

  /** Returns the result of an update; undefined if it is still running. */
  async #wait(mirror: string, update: Promise<string | null>, ms: number): Promise<string | null | undefined> {
    const isOverdue = () => (this.#overdue.get(mirror) ?? -1) >= ms;
    const result = await waitAtMost(update, isOverdue() ? 0 : ms);
    if (result === undefined && !isOverdue()) {
      this.#overdue.set(mirror, ms);
      void update.then(() => this.#overdue.delete(mirror));
    }
    return result;
  }

  /** Returns the base that a fork or import has recorded, or else HEAD of the first checkpoint. */
  async #start(session: CheckpointedSession, store: CheckpointStore, { head, merging = [] }: Checkpoint): Promise<BranchBase> {
    let [tip = null] = await resolveRevisions(store.git, ["refs/base^{commit}"]);
    if (tip === null) {
      const first = await this.#options.history.first(session);
      tip = first === null ? head : ((await store.read(first))?.head ?? null);
    }
    return { commit: tip === null || head === null ? tip : ((await mergeBase(store.git, tip, head, ...merging)) ?? tip), tip };
  }
}

/**
 * Returns the base of work that has commits from the remotes of a folder, which the folder's branch lacks; null if it has none.
 *
 * @param ofFolder the merge base with the folder's branch; null if the session began from a remote
 */
async function withRemotes(
  store: CheckpointStore,
  ofFolder: string | null,
  tips: readonly string[],
  heads: readonly string[],
): Promise<BranchBase | null> {
  const bases = await Promise.all([...new Set(tips)].map((tip) => mergeBase(store.git, tip, ...heads)));
  const ofRemotes = bases.filter((base) => base !== null).filter((base) => base !== ofFolder);
  if (ofRemotes.length === 0) return null;
  const { commit, parents } = await combinedBase(store, ofFolder === null ? ofRemotes : [ofFolder, ...ofRemotes]);
  if (commit === ofFolder) return null;
  return { commit, tip: commit, parts: { ofRemotes, ofFolder: parents.find((parent) => parent === ofFolder) ?? null } };
}

function baseName({ pullRequest }: SessionRecord, ref: string): string {
  return pullRequest?.state === "open" ? pullRequest.base : ref;
}
