import type { UnpushedCommits } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Checkpoint } from "../git/checkpoint.ts";
import { EMPTY_TREE } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import type { Checkpoints } from "../git/checkpoints.ts";
import { GitError, returnGitError } from "../git/git.ts";
import { MIN_GIT_VERSION } from "../git/git-version.ts";
import { commitsBetween, MAX_NAMED_PATHS, mergeBase, treeOf } from "../git/store-queries.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { BaseRemotes, BranchBases } from "./branch-bases.ts";
import type { CheckpointHistory } from "./checkpoint-history.ts";
import { findPersonalFiles, type PersonalFiles } from "./personal-files.ts";
import { changedPaths } from "./tree-diff.ts";
import { withChanges } from "./trees.ts";

/** The two sides of a review. */
export interface Diff {
  readonly store: CheckpointStore;
  /** Tree before the changes. */
  readonly from: string;
  /** Tree before the work of the session: `from` of the scope `branch`. */
  readonly base: string;
  /** Has the tree with the changes. */
  readonly checkpoint: Checkpoint;
  /** The commits that this one contains are outside of the scope; null if none is. */
  readonly since: string | null;
  readonly warnings: readonly (string | undefined)[];
  readonly unpushed?: UnpushedCommits;
  /** Set if `checkpoint` is an earlier one, because the present files cannot be read. Work that acts on them has to fail with it. */
  readonly failure?: GitError;
}

export interface DiffsOptions {
  readonly checkpoints: Checkpoints;
  readonly history: CheckpointHistory;
  readonly bases: BranchBases;
  readonly remotes: Pick<BaseRemotes, "unpushed">;
}

/** Chooses the trees that each scope of a review compares. All methods throw a GatewayError INVALID_STATE if there is no repository. */
export class Diffs {
  readonly #options: DiffsOptions;

  constructor(options: DiffsOptions) {
    this.#options = options;
  }

  /**
   * @param scope `push` begins before the unpushed commits of a folder
   * @param mayFetch whether the mirror is updated first
   * @param isTaken whether a checkpoint is taken even if there is one. If not, the mirror is updated only if the base needs it
   */
  async ofBranch(
    tenantId: string,
    session: SessionRuntime,
    scope: "branch" | "push" = "branch",
    mayFetch = true,
    isTaken = true,
  ): Promise<Diff> {
    const { bases } = this.#options;
    const reading = this.current(tenantId, session, isTaken);
    const isFetched = mayFetch && (isTaken || (await bases.needsFetch(tenantId, session, await reading)));
    const finding = isFetched ? bases.fetchAndFind(tenantId, session, reading) : bases.find(tenantId, session, await reading);
    const { commit, tip, parts, warning } = await finding;
    const current = await reading;
    const { store } = current;
    const base = await treeOf(store.git, commit);
    const diff = { ...current, from: base, base, since: tip, warnings: [...current.warnings, warning] };
    const { ofFolder, ofRemotes } = parts ?? { ofFolder: commit, ofRemotes: [] };
    if (commit === null || ofFolder === null) return diff;
    const found = await this.#options.remotes.unpushed(tenantId, session.record, store.path, ofFolder).catch(returnGitError);
    if (found === null) return diff;
    if (found instanceof GitError) {
      return { ...diff, warnings: [...diff.warnings, `A push may also publish commits of the folder. ${found.message}`] };
    }
    const pushed = [...found.pushed, ...ofRemotes];
    const since = pushed.length === 0 ? null : await mergeBase(store.git, commit, ...pushed);
    const from = await treeOf(store.git, since);
    const [commits, changes] = await Promise.all([
      commitsBetween(store.git, null, ofFolder, pushed),
      changedPaths(store.git, from, diff.from),
    ]);
    const unpushed = { count: found.count, commits, paths: changes.slice(0, MAX_NAMED_PATHS).map(({ path }) => path) };
    return { ...diff, unpushed, ...(scope === "push" && { from, since }) };
  }

  /** Compares the files with an earlier checkpoint, without the changes of the base in between. @throws GatewayError NOT_FOUND */
  async since(tenantId: string, session: SessionRuntime, id: string, mayFetch: boolean, isTaken = true): Promise<Diff> {
    const { store, base, checkpoint, warnings } = await this.ofBranch(tenantId, session, "branch", mayFetch, isTaken);
    const earlier = await store.read(id);
    if (earlier === null) throw new GatewayError("NOT_FOUND", `The session has no checkpoint ${id}.`);
    const from = await withChanges(store, earlier.tree, await this.#baseOf(tenantId, session, store, earlier), base);
    const warning =
      from === null ? `Changes of the base are included. Leaving them out requires git ${MIN_GIT_VERSION} or newer.` : undefined;
    return { store, from: from?.tree ?? earlier.tree, base, checkpoint, since: checkpoint.head, warnings: [...warnings, warning] };
  }

  /** Returns the files of a diff that are not the work of its session. */
  personalFiles(session: SessionRuntime, diff: Diff): Promise<PersonalFiles> {
    return findPersonalFiles(this.#options.history, session, diff);
  }

  async ofUncommitted(tenantId: string, session: SessionRuntime, isTaken = true): Promise<Diff> {
    const current = await this.current(tenantId, session, isTaken);
    const { store, checkpoint } = current;
    const [from, base] = await Promise.all([treeOf(store.git, checkpoint.head), this.#baseOf(tenantId, session, store, checkpoint)]);
    return { ...current, from, base, since: checkpoint.head };
  }

  /** @throws GatewayError NOT_FOUND */
  async ofTurn(tenantId: string, session: SessionRuntime, turnId: string, isTaken = true): Promise<Diff> {
    const turn = await this.#options.history.ofTurn(session, turnId);
    if (turn === null) throw new GatewayError("NOT_FOUND", "The session has no such turn, or it has not started.");
    const unrecorded = new GatewayError("INVALID_STATE", "The turn has no checkpoint. The versions of its files show what it changed.");
    const isRunning = session.state.active?.turn.turnId === turnId;
    // Without an earlier checkpoint, only the turn that has created the repository is known to have begun with nothing.
    if (turn.before === null && !turn.isExact) throw unrecorded;
    const current = turn.after === null ? await this.current(tenantId, session, isTaken) : null;
    const store = current?.store ?? (await this.#options.checkpoints.storeOf(tenantId, session.record));
    const read = (id: string | null) => (id === null ? null : store.read(id));
    const [before, checkpoint] = await Promise.all([read(turn.before), current?.checkpoint ?? read(turn.after)]);
    if (checkpoint === null || (before === null && turn.before !== null)) throw unrecorded;
    const inexact = "A checkpoint of this turn is missing, so changes from before or after it may be included.";
    const warnings = [...(current?.warnings ?? []), turn.isExact && (isRunning || turn.after !== null) ? undefined : inexact];
    const base = await this.#baseOf(tenantId, session, store, checkpoint);
    return { store, from: before?.tree ?? EMPTY_TREE, base, checkpoint, since: before?.head ?? null, warnings };
  }

  async #baseOf(tenantId: string, session: SessionRuntime, store: CheckpointStore, checkpoint: Checkpoint): Promise<string> {
    return treeOf(store.git, (await this.#options.bases.find(tenantId, session, { store, checkpoint })).commit);
  }

  /** Takes a checkpoint. If that fails, returns the newest one with a warning. @param isTaken see `ofBranch` */
  async current(tenantId: string, session: SessionRuntime, isTaken = true): Promise<Omit<Diff, "from" | "base" | "since">> {
    const { checkpoints, history } = this.#options;
    const readNewest = async () => checkpoints.read(tenantId, session, await history.newest(session));
    const known = isTaken ? null : await readNewest();
    if (known === null) expectCloned(session);
    const taken = known ?? (await checkpoints.current(tenantId, session).catch(returnGitError));
    if (taken === null) throw noRepository();
    const store = await checkpoints.storeOf(tenantId, session.record);
    if (!(taken instanceof GitError)) return { store, checkpoint: taken, warnings: [] };
    const checkpoint = await readNewest();
    if (checkpoint === null) throw taken;
    return { store, checkpoint, failure: taken, warnings: [`These are the changes of an earlier checkpoint. ${taken.message}`] };
  }
}

/** @throws GatewayError INVALID_STATE if the clone of a session is not complete */
export function expectCloned({ record }: SessionRuntime): void {
  const state = record.source?.state;
  if (state === "cloning") throw new GatewayError("INVALID_STATE", "The repository is still being cloned. Try again when it is ready.");
  if (state === "failed") throw new GatewayError("INVALID_STATE", "Cloning the repository has failed. The next turn tries again.");
}

export function noRepository(): GatewayError {
  return new GatewayError("INVALID_STATE", "The workspace of the session is not a git repository.");
}

/** Runs work, and reports a failure of git to the client. */
export async function reportingGitErrors<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof GitError ? new GatewayError("INVALID_STATE", error.message) : error;
  }
}
