import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../generated/concordance/limits.ts";
import type { ClockKeeper } from "../clock/clock-keeper.ts";
import type { ConcordanceError } from "../errors.ts";
import {
  dataLost,
  diskFull,
  isDiskFull,
  noLeader,
  noTransferTarget,
  notLeader,
  outcomeUnknown,
  overloaded,
  readTimedOut,
  removedFromCluster,
  shuttingDown,
  storageFailed,
  transferTimedOut,
} from "../errors.ts";
import type { LogFile } from "../log/log-file.ts";
import type { Logger } from "../observability/logger.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import type { Entry, SnapshotMeta } from "../raft/entry.ts";
import type { MembershipChange } from "../raft/input.ts";
import { memberOf } from "../raft/membership.ts";
import type { Message, SnapshotChunk } from "../raft/messages.ts";
import type { ProposalOutcome, Role } from "../raft/output.ts";
import { isReadable } from "../raft/reads.ts";
import type { RaftState } from "../raft/state.ts";
import { hasBeenMember, type RaftStatus, snapshotsInUse, statusOf } from "../raft/status.ts";
import type { Change } from "../store/change.ts";
import { EncodedCommand, type Operation } from "../store/command.ts";
import type { Applied, KvMachine } from "../store/kv-machine.ts";
import type { StateFile } from "../store/state/state-file.ts";
import { ExpiryTimer } from "./expiry-timer.ts";
import { PendingRequests } from "./pending-requests.ts";
import { RaftDriver } from "./raft-driver.ts";
import { rejectionError } from "./rejections.ts";

/** Actor recorded for changes made by the store itself (expiry). */
const STORE_ACTOR = "concordance";

/** Total length of values from which changes are passed on. After a start, the complete log is applied at once. */
const CHANGES_LENGTH = 4 * 1024 * 1024;

/**
 * Time for which a leader that shuts down still directs callers to its successor, in ms. A write that crosses the closing of its
 * connection would have an unknown outcome.
 */
const REDIRECT_MS = 250;

export interface NodeParts {
  readonly raft: RaftState;
  readonly machine: KvMachine;
  readonly logFile: LogFile;
  readonly stateFile: StateFile;
  readonly clockKeeper: ClockKeeper;
  readonly peers: PeerNetwork;
  readonly logger: Logger;
  /** Called with applied changes, in order, before the writes are answered. */
  readonly onChanges: (changes: readonly Change[]) => void;
  /** Called when the state was replaced by a later one of another node. */
  readonly onRestored: () => void;
  /** Called when this node has lost data, which must be stored. */
  readonly onDataLost: () => void;
}

/** A member of the cluster. Connects the Raft core with files and peers. */
export class ConcordanceNode {
  /** Time at which the node started, by `performance.now()`. */
  readonly startedAt = performance.now();
  readonly #parts: NodeParts;
  readonly #driver: RaftDriver;
  readonly #writes = new PendingRequests<Applied>(LIMITS.proposalTimeout, outcomeUnknown);
  readonly #changes = new PendingRequests<void>(LIMITS.proposalTimeout, outcomeUnknown);
  readonly #reads = new PendingRequests<void>(LIMITS.proposalTimeout, readTimedOut);
  /** Reads that wait until the state changes. */
  readonly #stateWaiters = new PendingRequests<void>(LIMITS.proposalTimeout, readTimedOut);
  readonly #transferRequests: { resolve: () => void; reject: (error: Error) => void }[] = [];
  /** Leadership transfers that wait until the new leader is known. */
  readonly #newLeaderWaiters = new PendingRequests<void>(LIMITS.proposalTimeout, transferTimedOut);
  readonly #expiry = new ExpiryTimer(
    () => this.now,
    () => this.#expire(),
  );
  /** Last entry of the log when the node started. */
  readonly #logEnd: Pick<Entry, "index" | "term">;
  #isReadable: boolean;
  #machine: KvMachine;
  #ids = 0;
  /** Total text length of the writes that are not committed yet. */
  #waitingLength = 0;
  /** Results of the entries applied in the current step, by index. */
  readonly #results = new Map<number, Applied>();
  #failure: (() => ConcordanceError) | null = null;
  readonly #writeFailure = Promise.withResolvers<Error>();
  #wasRemoved = false;
  readonly #hasLeader = Promise.withResolvers<void>();

  constructor(parts: NodeParts) {
    this.#parts = parts;
    this.#machine = parts.machine;
    const { raft, logFile, peers, logger } = parts;
    this.#logEnd = { index: raft.log.lastIndex, term: raft.log.lastTerm };
    this.#isReadable = isReadable(raft, this.#logEnd);
    this.#driver = new RaftDriver(raft, {
      send: (message) => peers.send(parts.clockKeeper.clock.stamp(message)),
      persist: (write) => logFile.persist(write),
      compact: (index, term) => logFile.compact(index, term),
      apply: (entries) => this.#apply(entries),
      restore: (snapshot) => this.#restore(snapshot),
      outcomes: (outcomes) => this.#settleProposals(outcomes),
      readsReady: (ids) => {
        for (const id of ids) this.#reads.resolve(id);
      },
      readsFailed: (ids) => {
        for (const id of ids) this.#reads.reject(id, noLeader());
      },
      status: (role, term, leader) => this.#status(role, term, leader),
      membership: (membership) => {
        if (memberOf(membership, this.id) !== undefined) this.#wasRemoved = false;
        peers.connect(membership);
      },
      removed: () => {
        this.#wasRemoved = true;
        logger.warn({ reason: removedFromCluster(this.id).message }, "node removed from the cluster");
      },
      dataLost: (loss) => {
        parts.onDataLost();
        logger.fatal({ ...loss, reason: dataLost(this.id).message }, "acknowledged data lost, node stopped serving");
        this.#stopServing(() => dataLost(this.id));
      },
      transferred: (to, result) => this.#transferred(to, result),
      takeSnapshot: (snapshot) => void this.#takeSnapshot(snapshot),
      sendChunk: (message) => void this.#sendChunk(message),
      writeChunk: (snapshot, offset, data, done) => void this.#writeChunk(snapshot, offset, data as Buffer, done),
      rejected: ({ from }, reason) => logger.warn({ from, reason }, "rejected a peer message"),
    });
  }

  /** State of the store as applied by this node. */
  get machine(): KvMachine {
    return this.#machine;
  }

  /** Whether `machine` may be read without `confirmRead`. False after a start, until the node has applied its log. */
  get isReadable(): boolean {
    return this.#isReadable;
  }

  /** Time of the store in Unix milliseconds, which decides when entries expire. */
  get now(): number {
    return this.#parts.clockKeeper.clock.now();
  }

  /** Time by which an entry is hidden from readers, in Unix milliseconds. */
  get nowForReaders(): number {
    return this.#parts.clockKeeper.clock.nowForReaders();
  }

  /** Time by which the clock of this machine is ahead of the time of the store, in ms. */
  get clockDifference(): number {
    return this.#parts.clockKeeper.clock.difference;
  }

  get id(): string {
    return this.#parts.raft.id;
  }

  get cluster(): string {
    return this.#parts.raft.cluster;
  }

  get status(): RaftStatus {
    return statusOf(this.#parts.raft);
  }

  get isLeader(): boolean {
    return this.#parts.raft.role === "leader";
  }

  /** `host:port` of the leader, or null if this node does not know one. */
  get leaderAddress(): string | null {
    const { leader, memberships } = this.#parts.raft;
    return leader === null ? null : (memberOf(memberships.current, leader)?.address ?? null);
  }

  /** True if the cluster has a leader and the node has not failed. */
  get isReady(): boolean {
    return this.#failure === null && !this.#wasRemoved && this.#parts.raft.leader !== null;
  }

  /** Number of writes that are not committed yet. */
  get waitingWrites(): number {
    return this.#writes.size;
  }

  /** Reason why this node has left the cluster traffic, or null. */
  get failure(): ConcordanceError | null {
    return this.#failure?.() ?? null;
  }

  /** Reason why this node rejects requests, or null. A removed node can be added again while it runs. */
  get problem(): ConcordanceError | null {
    return this.failure ?? (this.#wasRemoved ? removedFromCluster(this.id) : null);
  }

  /** Resolves with the error when a disk write has failed. */
  get writeFailure(): Promise<Error> {
    return this.#writeFailure.promise;
  }

  start(): void {
    this.#learnTime();
    this.#driver.start();
    this.#parts.clockKeeper.start();
  }

  #learnTime(): void {
    this.#parts.clockKeeper.clock.reached(this.#machine.clock);
  }

  /** Whether the cluster has had this node as a member, as far as its log shows. */
  get hasBeenMember(): boolean {
    return hasBeenMember(this.#parts.raft);
  }

  /** Called when the leader has reported that this node is not a member any more. */
  notMember(): void {
    this.#driver.input({ kind: "not_a_member" });
  }

  /** Resolves when this node knows a leader or has failed, or after a timeout. */
  async waitForLeader(withinMs: number): Promise<void> {
    const late = new AbortController();
    await Promise.race([this.#hasLeader.promise, delay(withinMs, undefined, { signal: late.signal }).catch(() => undefined)]);
    late.abort();
  }

  /** All log writes up to this ID are durable. */
  persisted(id: number): void {
    this.#driver.input({ kind: "persisted", id });
  }

  receive(message: Message): void {
    this.#parts.clockKeeper.clock.receive(message);
    this.#driver.input({ kind: "message", message });
  }

  /** Called when another cluster has this node as a member, so that the data folder must have been lost. */
  memberElsewhere(term: number): void {
    this.#driver.input({ kind: "member_elsewhere", term });
  }

  unreachable(peer: string): void {
    this.#driver.input({ kind: "unreachable", peer });
  }

  /**
   * Commits operations as one log entry.
   *
   * @throws ConcordanceError NOT_LEADER, NO_LEADER or OVERLOADED if nothing was written; PROPOSAL_TIMEOUT if the outcome is
   *   unknown; STORAGE_FAILED; SHUTTING_DOWN. A version conflict is not an error here but part of the result.
   */
  write(operations: readonly Operation[], actor: string): Promise<Applied> {
    if (this.#failure !== null) return Promise.reject(this.#failure());
    if (!this.isLeader) return Promise.reject(notLeader(this.leaderAddress));
    if (this.#writes.size >= LIMITS.pendingProposals || this.#waitingLength >= LIMITS.pendingProposalBytes) {
      return Promise.reject(overloaded());
    }
    const id = this.#newId();
    const command = EncodedCommand.of({ at: this.now, actor, operations });
    const { length } = command.text;
    this.#waitingLength += length;
    const answer = this.#writes.add(id, () => {
      this.#waitingLength -= length;
    });
    this.#driver.propose(id, command);
    return answer;
  }

  /** Resolves when this node's state includes everything that was committed at the time of the call. */
  confirmRead(): Promise<void> {
    if (this.#failure !== null) return Promise.reject(this.#failure());
    const id = this.#newId();
    const answer = this.#reads.add(id);
    this.#driver.read(id);
    return answer;
  }

  /** Resolves when this node's state has changed. @throws ConcordanceError like `confirmRead` */
  stateChanged(): Promise<void> {
    if (this.#failure !== null) return Promise.reject(this.#failure());
    return this.#stateWaiters.add(this.#newId());
  }

  /** Resolves when the change is committed. @throws ConcordanceError like `write`, and the errors of membership changes */
  changeMembership(change: MembershipChange): Promise<void> {
    if (this.#failure !== null) return Promise.reject(this.#failure());
    const id = `${change.id}#${this.#newId()}`;
    const answer = this.#changes.add(id);
    this.#driver.changeMembership(id, change);
    return answer;
  }

  /** Resolves when another node leads. @param to null selects the most advanced voter */
  async transferLeadership(to: string | null): Promise<void> {
    if (this.#failure !== null) throw this.#failure();
    if (!this.isLeader) throw notLeader(this.leaderAddress);
    await new Promise<void>((resolve, reject) => {
      this.#transferRequests.push({ resolve, reject });
      this.#driver.transfer(to);
    });
    // The core reports success when the target starts its election. Wait until the new leader is known.
    if (this.status.leader === null) await this.#newLeaderWaiters.add(this.#newId());
  }

  /** Called when a disk write has failed. The node leaves the cluster traffic and rejects all requests. */
  fail(error: Error): void {
    if (this.#failure !== null) return;
    this.#parts.logger.fatal({ error }, "disk write failed, node stopped serving");
    this.#stopServing(isDiskFull(error) ? diskFull : storageFailed);
    this.#writeFailure.resolve(error);
  }

  /** Writes a consistent SQLite file of the current state. The caller removes it after use. */
  backup(): Promise<{ readonly file: string; readonly remove: () => Promise<void> }> {
    const { raft, stateFile } = this.#parts;
    return stateFile.backup(() => {
      const { applied: index, log, memberships } = raft;
      return { index, term: log.termAt(index) ?? raft.snapshot.term, membership: memberships.at(index) };
    });
  }

  /** Transfers leadership if possible, and stops taking part in the cluster. */
  async stop(): Promise<void> {
    if (this.isLeader && this.status.members.filter(({ role }) => role === "voter").length > 1) {
      await this.transferLeadership(null).then(
        () => delay(REDIRECT_MS),
        (error: Error) => this.#parts.logger.info({ reason: error.message }, "leadership transfer failed"),
      );
    }
    this.#end(shuttingDown);
    this.#parts.peers.close();
  }

  /** Completes pending writes and closes the files. Call it after `stop`. */
  async close(): Promise<void> {
    await this.#parts.stateFile.close();
    // Close the log last, because it holds the lock on the folder.
    await this.#parts.logFile.close();
  }

  #stopServing(reason: () => ConcordanceError): void {
    this.#end(reason);
    this.#parts.peers.close();
  }

  #end(reason: () => ConcordanceError): void {
    this.#failure ??= reason;
    this.#hasLeader.resolve();
    this.#driver.stop();
    this.#expiry.set(null);
    this.#parts.clockKeeper.stop();
    // Pending writes may still be committed, so their outcome is unknown.
    this.#writes.rejectAll(outcomeUnknown);
    this.#changes.rejectAll(outcomeUnknown);
    this.#reads.rejectAll(reason);
    this.#stateWaiters.rejectAll(reason);
    this.#newLeaderWaiters.rejectAll(reason);
    for (const { reject } of this.#transferRequests.splice(0)) reject(reason());
  }

  #apply(entries: readonly Entry[]): void {
    const answers = this.#writes.size > 0;
    this.#results.clear();
    let changes: Change[] = [];
    let valueLength = 0;
    for (const { kind, index, payload } of entries) {
      if (kind !== "command") continue;
      const command = payload as EncodedCommand;
      const applied = this.#machine.apply(command.decode());
      command.dropDecoded();
      if (answers) this.#results.set(index, applied);
      for (const change of applied.changes) {
        changes.push(change);
        valueLength += change.value?.length ?? 0;
      }
      if (valueLength < CHANGES_LENGTH) continue;
      this.#publish(changes);
      changes = [];
      valueLength = 0;
    }
    this.#publish(changes);
    this.#isReadable ||= isReadable(this.#parts.raft, this.#logEnd);
    this.#scheduleExpiry();
  }

  #publish(changes: readonly Change[]): void {
    this.#learnTime();
    if (changes.length === 0) return;
    this.#parts.stateFile.record(changes);
    this.#parts.onChanges(changes);
    this.#stateWaiters.resolveAll();
  }

  #settleProposals(outcomes: readonly ProposalOutcome[]): void {
    for (const outcome of outcomes) {
      const { id } = outcome;
      const isWrite = this.#writes.has(id);
      if (outcome.result === "committed") {
        const applied = this.#results.get(outcome.index);
        if (!isWrite) this.#changes.resolve(id);
        else if (applied !== undefined) this.#writes.resolve(id, applied);
      } else {
        this.#reject(id, this.#errorOf(outcome));
      }
    }
  }

  #reject(id: number | string, error: Error): void {
    if (this.#writes.has(id)) this.#writes.reject(id, error);
    else this.#changes.reject(id, error);
  }

  #errorOf(outcome: Exclude<ProposalOutcome, { result: "committed" }>): ConcordanceError {
    if (outcome.result === "unknown") return outcomeUnknown();
    // The write had no effect, as if it had been sent to a node that does not lead.
    if (outcome.result === "superseded") return notLeader(this.leaderAddress);
    const subject = typeof outcome.id === "string" ? (outcome.id.split("#")[0] ?? null) : null;
    return rejectionError(outcome.reason, this.leaderAddress, subject);
  }

  #status(role: Role, term: number, leader: string | null): void {
    this.#parts.logger.info({ role, term, leader }, "Raft state changed");
    if (leader !== null) {
      this.#hasLeader.resolve();
      if (leader === this.id) this.#newLeaderWaiters.rejectAll(transferTimedOut);
      else this.#newLeaderWaiters.resolveAll();
    }
    this.#scheduleExpiry();
  }

  #scheduleExpiry(): void {
    this.#expiry.set(this.isLeader ? this.#machine.nextExpiry() : null);
  }

  /** Commits an empty command, so that expired entries are removed on all nodes by the leader's time. */
  #expire(): void {
    this.write([], STORE_ACTOR).catch((error: Error) => {
      this.#parts.logger.debug({ reason: error.message }, "expiry command failed");
      this.#scheduleExpiry();
    });
  }

  #transferred(to: string | null, result: "done" | "timed_out" | "refused"): void {
    this.#parts.logger.info({ to, result }, "leadership transfer finished");
    for (const { resolve, reject } of this.#transferRequests.splice(0)) {
      if (result === "done") resolve();
      else reject(result === "timed_out" ? transferTimedOut() : noTransferTarget());
    }
  }

  async #takeSnapshot(snapshot: SnapshotMeta): Promise<void> {
    const began = performance.now();
    const { stateFile, logger, raft } = this.#parts;
    try {
      await stateFile.checkpoint(snapshot);
    } catch {
      // The state file reports the failure to `onFailure`.
      return;
    }
    logger.debug({ index: snapshot.index, ms: Math.round(performance.now() - began) }, "snapshot written");
    this.#driver.input({ kind: "snapshot_taken", index: snapshot.index });
    stateFile.keep(snapshotsInUse(raft));
  }

  async #sendChunk(message: Omit<SnapshotChunk, "data" | "done">): Promise<void> {
    const { index } = message.snapshot;
    const chunk = await this.#parts.stateFile.readChunk(index, message.offset, LIMITS.snapshotChunkBytes).catch(() => null);
    if (chunk === null) this.#driver.input({ kind: "snapshot_unavailable", to: message.to, index });
    else this.#parts.peers.send({ ...message, ...chunk });
  }

  async #writeChunk(snapshot: SnapshotMeta, offset: number, data: Buffer, done: boolean): Promise<void> {
    const written = await this.#parts.stateFile.receiveChunk(snapshot, offset, data, done).catch(() => null);
    if (written !== null) this.#driver.input({ kind: "snapshot_chunk_written", index: snapshot.index, ...written });
  }

  async #restore(snapshot: SnapshotMeta): Promise<void> {
    try {
      this.#machine = await this.#parts.stateFile.install(snapshot);
    } catch (error) {
      this.fail(error as Error);
      return;
    }
    this.#isReadable ||= isReadable(this.#parts.raft, this.#logEnd);
    this.#learnTime();
    this.#parts.logger.info({ index: snapshot.index }, "snapshot installed");
    this.#parts.onRestored();
    this.#stateWaiters.resolveAll();
    this.#scheduleExpiry();
  }

  #newId(): number {
    this.#ids += 1;
    return this.#ids;
  }
}
