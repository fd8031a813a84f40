import { isDeepStrictEqual } from "node:util";
import type { ChangeTotals } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Checkpoint } from "../git/checkpoint.ts";
import type { CheckpointedSession } from "../git/checkpoints.ts";
import { treeOf } from "../git/store-queries.ts";
import type { SessionGit } from "../session-git.ts";
import type { BranchBases } from "./branch-bases.ts";
import { changedFiles, changeTotals } from "./tree-diff.ts";

export interface ChangeTrackerOptions extends Pick<ModuleContext, "logger"> {
  readonly git: Pick<SessionGit, "checkpoints" | "setFields">;
  readonly bases: BranchBases;
}

interface Tracked {
  newest: Checkpoint;
  /** The checkpoint that `Session.changes` describes; null if that is unknown. */
  counted: Checkpoint | null;
  isCounting: boolean;
}

/** Keeps `Session.changes` at the newest checkpoint, in the background. */
export class ChangeTracker {
  readonly #options: ChangeTrackerOptions;
  readonly #sessions = new WeakMap<CheckpointedSession, Tracked>();
  /** Number of running reviews of the branch. */
  readonly #reviews = new WeakMap<CheckpointedSession, number>();
  readonly #running = new Set<Promise<void>>();
  #isStopped = false;

  constructor(options: ChangeTrackerOptions) {
    this.#options = options;
  }

  /** Starts to count the changes of a new checkpoint. Of those that arrive meanwhile, only the newest is counted. */
  follow(tenantId: string, session: CheckpointedSession, checkpoint: Checkpoint): void {
    const tracked = this.#sessions.get(session) ?? { newest: checkpoint, counted: null, isCounting: false };
    this.#sessions.set(session, tracked);
    tracked.newest = checkpoint;
    if (tracked.isCounting || this.#reviews.get(session)) return;
    const running = this.#catchUp(tenantId, session, tracked).finally(() => this.#running.delete(running));
    this.#running.add(running);
  }

  /** Runs a review of the branch. It calls `report`, so the checkpoint that it takes is not counted twice. */
  async duringReview<Result>(tenantId: string, session: CheckpointedSession, review: () => Promise<Result>): Promise<Result> {
    this.#reviews.set(session, (this.#reviews.get(session) ?? 0) + 1);
    try {
      return await review();
    } finally {
      this.#reviews.set(session, (this.#reviews.get(session) ?? 1) - 1);
      const tracked = this.#sessions.get(session);
      if (tracked !== undefined) this.follow(tenantId, session, tracked.newest);
    }
  }

  /** Stores the totals that a review has found, unless there is a newer checkpoint. */
  async report(tenantId: string, session: CheckpointedSession, checkpoint: Checkpoint, changes: ChangeTotals): Promise<void> {
    const tracked = this.#sessions.get(session);
    if (session.deletion !== null || (tracked !== undefined && tracked.newest.id !== checkpoint.id)) return;
    if (tracked !== undefined) tracked.counted = checkpoint;
    if (!isDeepStrictEqual(session.record.changes, changes)) await this.#options.git.setFields(tenantId, session.record.id, { changes });
  }

  /** Starts no further count, and waits for those that are running. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#running);
  }

  async #catchUp(tenantId: string, session: CheckpointedSession, tracked: Tracked): Promise<void> {
    const { git, bases, logger } = this.#options;
    const isWanted = () => !this.#isStopped && session.deletion === null;
    tracked.isCounting = true;
    session.runningRequests++;
    try {
      while (isWanted() && (tracked.counted?.tree !== tracked.newest.tree || !hasSameParents(tracked.counted, tracked.newest))) {
        const { newest, counted } = tracked;
        const store = await git.checkpoints.storeOf(tenantId, session.record);
        // Commits that the mirror lacks can only have arrived by a commit or a merge. A new session has just updated its mirror.
        const mayHaveMerged = counted === null ? session.record.changes !== null : !hasSameParents(counted, newest);
        const stored = { store, checkpoint: newest };
        const { commit } = await (mayHaveMerged ? bases.fetchAndFind(tenantId, session, stored) : bases.find(tenantId, session, stored));
        const files = await changedFiles(store.git, await treeOf(store.git, commit), newest.tree);
        // A review that has reported meanwhile has used a newer mirror.
        if (tracked.counted === counted) await this.report(tenantId, session, newest, changeTotals(files));
      }
    } catch (error) {
      if (isWanted()) logger.warn({ tenantId, sessionId: session.record.id, error }, "counting the changes of a session failed");
    } finally {
      tracked.isCounting = false;
      session.runningRequests--;
    }
  }
}

function hasSameParents(one: Checkpoint, other: Checkpoint): boolean {
  return one.head === other.head && isDeepStrictEqual(one.merging, other.merging);
}
