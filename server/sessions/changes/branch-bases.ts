import { existsSync } from "node:fs";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/layout.ts";
import { OBJECT_ID } from "../git/checkpoint.ts";
import type { Checkpoint, CheckpointStore } from "../git/checkpoints.ts";
import { Git, GitError } from "../git/git.ts";
import { baseOf } from "../git/session-base.ts";
import type { SessionRecord } from "../session-record.ts";
import type { SessionRuntime } from "../session-runtime.ts";
import type { CheckpointHistory } from "./checkpoint-history.ts";
import { mergeBase, resolveRevisions } from "./store-queries.ts";

/** Access to the folders and servers that sessions were cloned from. */
export interface BaseOrigins {
  /** Updates the mirror of a session, and creates it if necessary. @throws GitError, GatewayError */
  refresh(tenantId: string, record: SessionRecord): Promise<void>;
  /** Returns `core.hooksPath` of the session's folder, relative to it; null if there is none. */
  hooksPath(tenantId: string, record: SessionRecord): Promise<string | null>;
}

/** The commit that the work of a session is compared with. */
export interface BranchBase {
  /** Null for the empty tree. */
  readonly commit: string | null;
  /** The commits that this one contains are not the session's. */
  readonly tip: string | null;
  readonly warning?: string;
}

export interface BranchBasesOptions {
  readonly layout: Layout;
  readonly origins: BaseOrigins;
  readonly history: CheckpointHistory;
  readonly log: Logger;
}

/** Time for which a review waits for the update of a mirror, and for a mirror that does not exist yet, in ms. */
const REFRESH_WAIT_MS = 2000;
const CREATION_WAIT_MS = 15_000;

/** Finds the merge base that a pull request of a session would have. */
export class BranchBases {
  readonly #options: BranchBasesOptions;
  /** Mirrors whose update is still running although a review has stopped waiting. */
  readonly #slow = new Set<string>();

  constructor(options: BranchBasesOptions) {
    this.#options = options;
  }

  /** Updates the mirror of a session. Returns a warning if that fails, or takes long and continues in the background. */
  async refresh(tenantId: string, record: SessionRecord): Promise<string | undefined> {
    const { layout, origins, log } = this.#options;
    const base = baseOf(layout, tenantId, record);
    if (base === null) return undefined;
    const outdated = `New commits of ${baseName(record, base.ref)} may appear as changes`;
    const slow = `${outdated}, because the repository is still being fetched.`;
    if (this.#slow.has(base.mirror)) return slow;
    const waitMs = existsSync(base.mirror) ? REFRESH_WAIT_MS : CREATION_WAIT_MS;
    const refreshing = origins.refresh(tenantId, record).then(
      () => null,
      (error: unknown) => {
        if (error instanceof GitError || error instanceof GatewayError) return `${outdated}. ${error.message}`;
        log.warn({ tenantId, sessionId: record.id, error }, "updating a mirror failed");
        return `${outdated}, because the repository cannot be fetched.`;
      },
    );
    const warning = await waitAtMost(refreshing, waitMs);
    if (warning !== undefined) return warning ?? undefined;
    this.#slow.add(base.mirror);
    void refreshing.then(() => this.#slow.delete(base.mirror));
    return slow;
  }

  /** Returns the base of a checkpoint, as the mirror is now. An unfinished merge counts as committed. */
  async find(tenantId: string, session: SessionRuntime, store: CheckpointStore, checkpoint: Checkpoint): Promise<BranchBase> {
    const { head, merging = [] } = checkpoint;
    const base = baseOf(this.#options.layout, tenantId, session.record);
    if (base === null || !existsSync(base.mirror)) return this.#start(session, store, checkpoint);
    const name = baseName(session.record, base.ref);
    const candidates = [`refs/heads/${name}`, `refs/tags/${name}`, ...(OBJECT_ID.test(name) ? [name] : []), "HEAD"];
    const tips = await resolveRevisions(
      Git.outside(base.mirror, { GIT_DIR: base.mirror }),
      candidates.map((candidate) => `${candidate}^{commit}`),
    );
    const tip = tips.find((found) => found !== null) ?? null;
    const commit = tip === null || head === null ? null : await mergeBase(store.git, tip, head, ...merging);
    if (commit !== null) {
      if (tips.indexOf(tip) < candidates.length - 1) return { commit, tip };
      return { commit, tip, warning: `The branch ${name} no longer exists, so the files are compared with the default branch.` };
    }
    const start = await this.#start(session, store, checkpoint);
    // The repository has always been empty.
    if (tip === null && start.commit === null) return start;
    const cause = tip === null ? `The branch ${name} no longer exists` : `The session has no commit in common with ${name}`;
    return { ...start, warning: `${cause}, so the files are compared with the start of the session.` };
  }

  /** Returns the base that a fork or import has recorded, or else HEAD of the first checkpoint. */
  async #start(session: SessionRuntime, store: CheckpointStore, { head, merging = [] }: Checkpoint): Promise<BranchBase> {
    let [tip = null] = await resolveRevisions(store.git, ["refs/base^{commit}"]);
    if (tip === null) {
      const first = await this.#options.history.first(session);
      tip = first === null ? head : ((await store.read(first))?.head ?? null);
    }
    return { commit: tip === null || head === null ? tip : ((await mergeBase(store.git, tip, head, ...merging)) ?? tip), tip };
  }
}

function baseName({ pullRequest }: SessionRecord, ref: string): string {
  return pullRequest?.state === "open" ? pullRequest.base : ref;
}
