import { lstatSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { CheckpointCreated, SessionRewound } from "../../../generated/gateway/types.ts";
import { untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { nullIfAbsent } from "../../core/util/files.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { sessionNotFound } from "../errors.ts";
import { upToDateQuery } from "../history/history.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { SessionRecord } from "../session-record.ts";
import { workspaceOf } from "../session-record.ts";
import type { SessionState } from "../state/session-state.ts";
import type { Checkpoint, TakenCheckpoint } from "./checkpoint.ts";
import { CheckpointStore, ONLY_CHECKPOINTS } from "./checkpoint-store.ts";
import { copyObjects } from "./copy-objects.ts";
import { GitError } from "./git.ts";
import type { GitPlace, GitSandboxes } from "./git-sandboxes.ts";
import type { IndexCopy } from "./index-copy.ts";
import { DEFAULT_RULES, type MergeRules } from "./merge-rules.ts";
import { restoreCheckpoint } from "./restore-checkpoint.ts";
import { existingMirror } from "./session-base.ts";
import type { Snapshot } from "./snapshot.ts";
import { type CleanCheckout, copyFirstIndex, storeCheckout, takeCheckpoint } from "./take-checkpoint.ts";

export interface CheckpointsOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly sandboxes: GitSandboxes;
}

/** A session in memory, as far as its checkpoints use it. See `SessionRuntime`. */
export interface CheckpointedSession {
  readonly record: SessionRecord;
  readonly log: SessionLog;
  readonly state: SessionState;
  readonly isBusy: boolean;
  readonly deletion: Promise<void> | null;
  runningRequests: number;
  append(events: readonly DurableEventBody[]): void;
}

type Listener = (tenantId: string, session: CheckpointedSession, checkpoint: Checkpoint) => void;
type MergeRulesSource = (tenantId: string, record: SessionRecord) => Promise<MergeRules>;

interface Occasion extends Pick<CheckpointCreated, "moment" | "turnId" | "changedPaths"> {
  readonly signal?: AbortSignal | undefined;
  readonly onRead?: () => void;
  readonly checkout?: CleanCheckout | undefined;
}

/** State of a session while it is loaded. */
interface Known {
  readonly session: CheckpointedSession;
  newest: Checkpoint | null;
  /** The last reading of the working files. */
  snapshot?: Snapshot | undefined;
  /** See `SnapshotRequest`. */
  firstCopy?: IndexCopy;
  /** The `touched` files of the checkpoints since the last start or end of a turn. The next one passes them on. */
  touched?: readonly string[];
  /** Stops the checkpoints that have begun. */
  stop: AbortController;
}

/** Time for which a turn waits for the store after the files have been read, in ms. The first checkpoint may copy a long history. */
const STORE_GRACE_MS = 3_000;
/** Age from which the copy of an index can be kept, in ms. See `currentCopy`. */
const INDEX_AGE_MS = 1_050;

/** Takes and restores the checkpoints of workspaces that are git repositories, one at a time for each session. */
export class Checkpoints {
  readonly #options: CheckpointsOptions;
  readonly #work = new SerialQueue();
  readonly #opening = new SerialQueue();
  readonly #known = new WeakMap<SessionRecord, Known>();
  readonly #listeners: Listener[] = [];
  #mergeRules: MergeRulesSource = async () => DEFAULT_RULES;

  constructor(options: CheckpointsOptions) {
    this.#options = options;
  }

  /** Calls a function after each `checkpoint.created`. */
  onTaken(listener: Listener): void {
    this.#listeners.push(listener);
  }

  /** Sets the function from which stores get their rules before each merge. */
  mergeBy(source: MergeRulesSource): void {
    this.#mergeRules = source;
  }

  /** Returns the store of a session, which it creates if necessary. @throws GatewayError if the session was deleted */
  storeOf(tenantId: string, record: SessionRecord): Promise<CheckpointStore> {
    const { layout } = this.#options.storage;
    return this.#opening.run(record.id, async () => {
      if (this.#known.get(record)?.session.deletion != null) throw sessionNotFound(record.id);
      const mirror = await existingMirror(layout, tenantId, record);
      const rules = () => this.#mergeRules(tenantId, record);
      const store = await CheckpointStore.open(layout.checkpoints(record.id), mirror, rules).catch(nullIfAbsent);
      if (store === null) throw sessionNotFound(record.id);
      return store;
    });
  }

  /**
   * Takes a checkpoint outside of the start and end of a turn. Appends `checkpoint.created` unless it equals the newest one.
   *
   * @param checkout the state of the workspace, if the caller has just created it
   * @returns null if the workspace is not a repository
   * @throws GitError
   */
  async take(
    tenantId: string,
    session: CheckpointedSession,
    signal?: AbortSignal,
    checkout?: CleanCheckout,
  ): Promise<TakenCheckpoint | null> {
    return this.#hasRepository(session) ? this.#take(tenantId, session, { moment: "other", signal, checkout }) : null;
  }

  /** Like `take`, for a caller that reads only the store. A reduced workspace stays so. */
  async current(tenantId: string, session: CheckpointedSession, signal?: AbortSignal): Promise<Checkpoint | null> {
    const id = await this.#options.sandboxes.workspaces.checkpointOf(session.record.id);
    return id === null ? this.take(tenantId, session, signal) : (await this.storeOf(tenantId, session.record)).read(id);
  }

  /** Returns a checkpoint of a session's store; null if it has none with this ID. The newest one needs no git. */
  async read(tenantId: string, session: CheckpointedSession, id: string | null): Promise<Checkpoint | null> {
    if (id === null) return null;
    const { newest } = this.#knownOf(session);
    return newest?.id === id ? newest : (await this.storeOf(tenantId, session.record)).read(id);
  }

  /** Opens the sandbox and copies the index while a slow agent starts, so that its first turn waits only for the reading of the files. */
  besideStart(tenantId: string, session: CheckpointedSession): void {
    const { record } = session;
    const known = this.#knownOf(session);
    const { signal: closed } = known.stop;
    const copy = async (signal: AbortSignal) => {
      if (session.state.status !== "activating" || known.snapshot !== undefined || !this.#hasRepository(session)) return;
      known.firstCopy = await this.#options.sandboxes.reuse(tenantId, record, (place) => copyFirstIndex({ place, signal }));
    };
    // The checkpoint repeats what fails here, and reports it.
    const run = () => this.#work.run(record.id, () => limited("Copying the index", [closed], copy)).catch(() => undefined);
    setTimeout(run, INDEX_AGE_MS).unref();
  }

  /**
   * Takes the checkpoint before a turn. Resolves when the turn may begin, and never rejects: to the checkpoint, or to null if it is not
   * stored by then. Returns null if the turn may begin at once.
   *
   * @param stop ends the waiting
   */
  beforeTurn(
    tenantId: string,
    session: CheckpointedSession,
    { turnId, startedBy }: AcceptedTurn,
    stop: AbortSignal,
  ): Promise<TakenCheckpoint | null> | null {
    if (!this.#hasRepository(session)) return null;
    if (startedBy === "agent") {
      // The agent is already at work.
      const { newest } = this.#knownOf(session);
      if (newest !== null) this.#announce(tenantId, session, newest, { moment: "before_turn", turnId });
      return null;
    }
    const read = Promise.withResolvers<void>();
    const taken = this.#takeForTurn(tenantId, session, { moment: "before_turn", turnId, onRead: read.resolve });
    const late = read.promise.then(() => waitAtMost(taken, STORE_GRACE_MS)).then(() => null);
    return untilAborted(Promise.race([taken, late]), stop).catch(() => null);
  }

  /** Takes the checkpoint at the end of the running turn. Never rejects; resolves to null if there is none. */
  async afterTurn(
    tenantId: string,
    session: CheckpointedSession,
    stop: AbortSignal,
    turnId = session.state.active?.turn.turnId,
  ): Promise<TakenCheckpoint | null> {
    if (turnId === undefined || !this.#hasRepository(session)) return null;
    return untilAborted(this.#takeForTurn(tenantId, session, { moment: "after_turn", turnId, signal: stop }), stop).catch(() => null);
  }

  /**
   * Gives the workspace the files, index, HEAD, branch and merge of a checkpoint of its store. Deletes the files that it neither has,
   * ignores nor skips, and ends a rebase. Appends no event. Nothing else may write the workspace meanwhile.
   *
   * @param kept further files that are not deleted
   * @param branch replaces that of the checkpoint
   * @returns the folder of the workspace to which a damaged repository was moved; null if there was none
   * @throws GitError
   */
  restore(
    tenantId: string,
    record: SessionRecord,
    id: string,
    stop?: AbortSignal,
    kept: readonly string[] = [],
    branch?: string,
  ): Promise<string | null> {
    return this.#work.run(record.id, () =>
      limited("Restoring the checkpoint", [stop], async (signal) => {
        const store = await this.storeOf(tenantId, record);
        const stored = await store.read(id);
        if (stored === null) throw new GitError("The checkpoint is not stored.");
        const checkpoint = { ...stored, branch: branch ?? stored.branch };
        const isInPlace = record.inPlaceFolder !== null;
        const { sandboxes, storage } = this.#options;
        const work = (place: GitPlace) => restoreCheckpoint({ place, store, checkpoint, kept, isInPlace, signal });
        // A new repository names no programs, and more work on it follows.
        const isNew = !isInPlace && (await statWorkspaceEntry(storage.layout.workspace(record.id), ".git")) === null;
        return isNew ? sandboxes.reuse(tenantId, record, work) : sandboxes.use(tenantId, record, {}, work);
      }),
    );
  }

  /** Runs work in the sandbox of git while no checkpoint is taken, which could see it half done. See `GitSandboxes.reuse`. */
  between<Result>(tenantId: string, record: SessionRecord, work: (place: GitPlace) => Promise<Result>): Promise<Result> {
    return this.#work.run(record.id, () => this.#options.sandboxes.reuse(tenantId, record, work));
  }

  /** Copies the first checkpoint of a fork to the store of its original, which has its history. Appends no event. @throws GitError */
  copyFromFork(tenantId: string, original: SessionRecord, forkId: string, { id, head }: Pick<Checkpoint, "id" | "head">): Promise<void> {
    const { layout, files } = this.#options.storage;
    const copy = (ofFork: Layout) =>
      limited("Copying the checkpoint", [], async (signal) => {
        await mkdir(layout.session(original.id), { recursive: true });
        const from = await CheckpointStore.open(ofFork.checkpoints(forkId), null).catch(nullIfAbsent);
        if (from === null) throw sessionNotFound(forkId);
        const to = await this.storeOf(tenantId, original);
        const revisions = head === null ? [id] : [id, "--not", head];
        const isCopied = await copyObjects({
          from: from.git,
          to: to.git,
          revisions,
          receive: (pack) => to.receive(pack, [id], signal),
          signal,
        });
        if (!isCopied) await to.keep([id], signal);
      });
    return files.sessions.read(tenantId, forkId, (ofFork) => this.#work.run(original.id, () => copy(ofFork)), ONLY_CHECKPOINTS);
  }

  /** Stops the checkpoints of a session that have begun. Resolves when nothing writes to its folder any more. */
  async stop(session: CheckpointedSession): Promise<void> {
    const known = this.#knownOf(session);
    await this.#opening.run(session.record.id, async () => undefined);
    known.stop.abort();
    known.stop = new AbortController();
    await this.#work.run(session.record.id, () => this.#options.sandboxes.release(session.record.id));
    await this.#options.sandboxes.workspaces.stop(session.record.id);
    known.snapshot = undefined;
  }

  /** Synchronous, so that the turns of other sessions do not wait. */
  #hasRepository({ record }: CheckpointedSession): boolean {
    try {
      return lstatSync(join(workspaceOf(this.#options.storage.layout, record), ".git"), { throwIfNoEntry: false })?.isDirectory() === true;
    } catch {
      return false;
    }
  }

  #knownOf(session: CheckpointedSession): Known {
    const found = this.#known.get(session.record);
    const known = found?.session === session ? found : { session, newest: null, stop: new AbortController() };
    this.#known.set(session.record, known);
    return known;
  }

  #takeForTurn(tenantId: string, session: CheckpointedSession, occasion: Occasion & { turnId: string }): Promise<TakenCheckpoint | null> {
    const { signal: closed } = this.#knownOf(session).stop;
    return this.#take(tenantId, session, occasion).catch((error: unknown) => {
      if (closed.aborted || session.deletion !== null) return null;
      const isExplained = error instanceof GitError;
      if (!isExplained) this.#options.logger.warn({ tenantId, sessionId: session.record.id, error }, "taking a checkpoint failed");
      const message = isExplained ? error.message : "The checkpoint could not be taken. The gateway's log has the reason.";
      session.append([{ type: "checkpoint.failed", turnId: occasion.turnId, message }]);
      return null;
    });
  }

  async #take(tenantId: string, session: CheckpointedSession, occasion: Occasion): Promise<TakenCheckpoint> {
    const { record } = session;
    const known = this.#knownOf(session);
    const { signal: closed } = known.stop;
    const take = async (signal: AbortSignal) => {
      if (session.deletion !== null) throw sessionNotFound(record.id);
      await mkdir(this.#options.storage.layout.session(record.id), { recursive: true });
      const store = await this.storeOf(tenantId, record);
      const logged = occasion.moment === "other" || known.newest === null ? await this.#newestLogged(session) : undefined;
      const previous = known.newest ?? (logged === undefined ? null : await store.read(logged));
      const { onRead = () => undefined, checkout } = occasion;
      const read = async (place: GitPlace) => {
        const request = { place, store, previous, earlier: known.snapshot, firstCopy: known.firstCopy, onRead, signal };
        const { paths, ...snapshot } = await takeCheckpoint({ ...request, isPlain: this.#options.storage.files.sessions.deduplicates });
        known.snapshot = snapshot;
        return { checkpoint: snapshot.checkpoint, paths };
      };
      const { checkpoint, paths } = checkout
        ? { checkpoint: await storeCheckout(store, checkout, signal), paths: { ignored: [], touched: [] } }
        : await this.#options.sandboxes.reuse(tenantId, record, read);
      const isInTurn = previous !== null && occasion.moment !== "before_turn" && session.state.active !== null;
      const changedPaths = isInTurn ? await store.changedPaths(previous.tree, checkpoint.tree, signal) : [];
      known.newest = checkpoint;
      if (occasion.moment !== "other" || checkpoint.id !== logged)
        this.#announce(tenantId, session, checkpoint, { ...occasion, changedPaths });
      if (occasion.moment === "after_turn") this.#compact(record, store, closed);
      const touched = [...new Set([...(known.touched ?? []), ...paths.touched])];
      known.touched = occasion.moment === "other" ? touched : [];
      return { ...checkpoint, ...paths, touched };
    };
    // The session stays with this gateway meanwhile.
    session.runningRequests++;
    try {
      return await this.#work.run(record.id, () => limited("Taking the checkpoint", [occasion.signal, closed], take));
    } finally {
      session.runningRequests--;
    }
  }

  /** Returns the ID of the newest checkpoint in the log; undefined if there is none since the last rewind. */
  async #newestLogged({ record, log }: CheckpointedSession): Promise<string | undefined> {
    if (log.lastSeq === 0) return undefined;
    await log.whenCommitted(log.lastSeq);
    const query = await upToDateQuery(this.#options.storage, record.id);
    const sql = "SELECT json FROM events WHERE type IN (?, ?) ORDER BY seq DESC LIMIT 1";
    const [row] = await query<{ json: string }>(sql, ["checkpoint.created", "session_rewound"]);
    const event = row === undefined ? undefined : (JSON.parse(row.json) as CheckpointCreated | SessionRewound);
    return event?.type === "checkpoint.created" ? event.checkpoint : undefined;
  }

  #announce(tenantId: string, session: CheckpointedSession, checkpoint: Checkpoint, { moment, turnId, changedPaths = [] }: Occasion): void {
    const { id, tree, head, branch, skipped } = checkpoint;
    session.append([
      {
        type: "checkpoint.created",
        ...(turnId !== undefined && { turnId }),
        moment,
        checkpoint: id,
        tree,
        head,
        ...(branch !== null && { branch }),
        ...(skipped.length > 0 && { skipped: skipped.slice(0, LIMITS.rewindPaths) }),
        ...(changedPaths.length > 0 && { changedPaths }),
      },
    ]);
    for (const listener of this.#listeners) listener(tenantId, session, checkpoint);
  }

  #compact({ id: sessionId }: SessionRecord, store: CheckpointStore, closed: AbortSignal): void {
    this.#work
      .run(sessionId, () => limited("Combining the checkpoints", [closed], (signal) => store.compact(signal)))
      .catch((error: unknown) => {
        if (!closed.aborted) this.#options.logger.warn({ sessionId, error }, "combining the packs of checkpoints failed");
      });
  }
}

/** Runs work within `checkpointTimeout`. @throws GitError if it is stopped, too slow, or meets a symlink out of the workspace */
export async function limited<Result>(
  name: string,
  stops: readonly (AbortSignal | undefined)[],
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const limit = AbortSignal.timeout(LIMITS.checkpointTimeout);
  const signal = AbortSignal.any([limit, ...stops.filter((stop) => stop !== undefined)]);
  try {
    signal.throwIfAborted();
    return await work(signal);
  } catch (error) {
    if (limit.aborted) throw new GitError(`${name} took longer than ${LIMITS.checkpointTimeout / 60_000} minutes.`);
    if (signal.aborted) throw new GitError(`${name} was stopped.`);
    if (error instanceof GatewayError && error.code === "PATH_OUTSIDE_WORKSPACE") throw new GitError("A link leads out of .git.");
    throw error;
  }
}
