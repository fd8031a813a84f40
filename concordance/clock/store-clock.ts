import { LIMITS } from "../../generated/concordance/limits.ts";
import type { NodeId } from "../raft/entry.ts";
import { reachedByMajority, voterIds } from "../raft/membership.ts";
import type { Message } from "../raft/messages.ts";
import type { RaftLog } from "../raft/raft-log.ts";
import type { RaftState } from "../raft/state.ts";
import type { EncodedCommand } from "../store/command.ts";

/** Clocks of a machine, in ms. */
export interface MachineClocks {
  /** Real time since some moment in the past. Cannot be set. */
  readonly elapsed: () => number;
  /** Unix time. Can be set, and may be wrong. */
  readonly wall: () => number;
}

/** State that survives a restart of the process. An offset is a time minus the elapsed time, so it stays constant while time passes. */
export interface ClockOffsets {
  /** Offset of the time of the store. */
  readonly offset: number;
  /** Offset of the machine's clock when it was last trusted, or null. Version 0.2.0 omits it; the clock is then trusted. */
  readonly trusted?: number | null;
}

export type ClockRaft = Pick<RaftState, "id" | "term" | "role" | "log" | "memberships">;

/** Difference from which a clock counts as set or wrong, in ms. */
export const TOLERANCE_MS = 1_000;
/** Time for which such a clock must run evenly before it is trusted, in ms. */
const TRUSTED_AFTER_MS = 600_000;
/** Share by which the time slows down while it is ahead. It cannot be set back, because the log has it. */
const SLOWDOWN = 0.1;
/** Minimum period from which a follower picks the least delayed message, in ms. */
const WINDOW_MS = 1_000;
/** Maximum age of the last comparison with the clocks, in ms. */
const ADJUST_INTERVAL_MS = 10;

/**
 * Time of the store in Unix milliseconds, which decides when entries expire. It is the time that the trusted clocks of a majority of the
 * voters have reached, and advances with real time while there is no such majority. The leader determines it and sends it to followers.
 * A time in a message is only a lower bound, because the message may be late.
 */
export class StoreClock {
  readonly #clocks: MachineClocks;
  readonly #raft: ClockRaft;
  /** Offset of the time of the store. Only a lower bound while the time is guessed. */
  #offset: number;
  /** Whether this node only knows the clock of its machine. */
  #isGuessed: boolean;
  #trusted: number | null;
  /** Offset of the machine's clock, and the moment since which it has not changed. */
  #even: { readonly offset: number; readonly since: number };
  /** Offsets of the trusted clocks, including this node's. */
  readonly #readings = new Map<NodeId, number>();
  /** Highest offset that was received since a moment. */
  #window: { offset: number; readonly since: number };
  #adjustedAt: number;

  /** @param known null after a restart of the machine */
  constructor(clocks: MachineClocks, raft: ClockRaft, known: ClockOffsets | null) {
    this.#clocks = clocks;
    this.#raft = raft;
    const [wall, since] = [clocks.wall(), clocks.elapsed()];
    this.#offset = known?.offset ?? -Infinity;
    this.#isGuessed = known === null;
    this.#trusted = known?.trusted === undefined ? wall - since : known.trusted;
    this.#even = { offset: wall - since, since };
    this.#window = { offset: this.#offset, since };
    this.#adjustedAt = since;
    this.#adjust();
  }

  now(): number {
    if (this.#isGuessed || this.#clocks.elapsed() - this.#adjustedAt >= ADJUST_INTERVAL_MS) this.#adjust();
    return Math.floor(Math.max(this.#clocks.elapsed() + this.#offset, this.#isGuessed ? this.#clocks.wall() : 0));
  }

  /**
   * Time by which an entry is hidden from readers. This is the machine's clock, if it is right: a follower receives the time of the store
   * a little late.
   */
  nowForReaders(): number {
    const [now, wall] = [this.now(), this.#clocks.wall()];
    return wall > now && wall - now <= TOLERANCE_MS ? wall : now;
  }

  /** Time by which the machine's clock is ahead of the store's time, in ms. Negative if it is behind. */
  get difference(): number {
    return Math.floor(this.#clocks.wall()) - this.now();
  }

  /** Null while this node only knows the clock of its machine. */
  get offsets(): Required<ClockOffsets> | null {
    return this.#isGuessed ? null : { offset: this.#offset, trusted: this.#trusted };
  }

  /** Advances it to a time that the store has reached already. */
  reached(time: number): void {
    this.#advance(time - this.#clocks.elapsed());
  }

  /** Adds the time of the store, or that of the machine's clock, to the messages that spread it. */
  stamp(message: Message): Message {
    if (message.kind === "heartbeat" || message.kind === "read_response") return { ...message, time: this.now() };
    if (message.kind !== "heartbeat_response" && message.kind !== "vote_response") return message;
    const time = this.now();
    const own = this.#readings.get(this.#raft.id);
    const stamped = own === undefined ? message : { ...message, clock: Math.max(0, Math.floor(this.#clocks.elapsed() + own)) };
    return stamped.kind === "vote_response" ? { ...stamped, time, isTimeGuessed: this.#isGuessed } : stamped;
  }

  /** Learns from the times in a message. Call it before the core handles the message. */
  receive(message: Message): void {
    if (message.kind === "heartbeat" || (message.kind === "read_response" && message.index !== null)) {
      if (message.time !== undefined && message.term >= this.#raft.term) this.#follow(message.time);
    } else if (message.kind === "heartbeat_response" || message.kind === "vote_response") {
      const { clock } = message;
      if (message.kind === "vote_response" && message.time !== undefined && !message.isTimeGuessed) {
        // One voter alone does not advance the time beyond a clock that has earned its trust.
        this.#learn(this.#isGuessed || this.#trusted === null ? message.time : Math.min(message.time, this.#clocks.wall()));
      }
      if (clock === undefined) this.#readings.delete(message.from);
      else this.#readings.set(message.from, clock - this.#clocks.elapsed());
      this.#adjust();
    }
  }

  /** Takes a later time of the leader at once, and an earlier one only if no message of a whole window was later. */
  #follow(time: number): void {
    for (const id of this.#readings.keys()) if (id !== this.#raft.id) this.#readings.delete(id);
    this.#learn(time);
    const elapsed = this.#clocks.elapsed();
    if (elapsed - this.#window.since < WINDOW_MS) return;
    this.#offset = this.#window.offset;
    this.#window = { offset: time - elapsed, since: elapsed };
  }

  /** Learns the time from a node that knows it. The machine's clock then has to earn its trust, if it was only a guess. */
  #learn(time: number): void {
    this.reached(time);
    if (!this.#isGuessed) return;
    this.#isGuessed = false;
    this.#trusted = null;
    this.#adjust();
  }

  /** Moves the time to that of the majority: forward at once, and back by slowing down. */
  #adjust(): void {
    const { id, role, log, memberships } = this.#raft;
    // In this order, a stall between the two calls cannot put the time ahead.
    const [wall, elapsed] = [this.#clocks.wall(), this.#clocks.elapsed()];
    const own = wall - elapsed;
    const passed = Math.min(elapsed - this.#adjustedAt, WINDOW_MS);
    this.#adjustedAt = elapsed;
    if (!isNear(own, this.#even.offset)) this.#even = { offset: own, since: elapsed };
    if (this.#isGuessed || isNear(own, this.#offset) || isNear(own, this.#trusted) || elapsed - this.#even.since >= TRUSTED_AFTER_MS) {
      this.#trusted = own;
      this.#readings.set(id, own);
    } else this.#readings.delete(id);

    if (role === "follower") return;
    const readings = voterIds(memberships.current).map((voter) => this.#readings.get(voter));
    const earliest = reachedByMajority(readings.map((reading) => reading ?? -Infinity));
    if (this.#isGuessed && earliest > -Infinity) {
      this.#isGuessed = false;
      this.reached(lastProposedAt(log));
    }
    // Readings are late by the delay of a message. This node's clock is not, and is rounded down by at most 1 ms.
    const latest = Math.max(own + 1, -reachedByMajority(readings.map((reading) => -(reading ?? Infinity))));
    if (this.#offset > latest) this.#offset = Math.max(latest, this.#offset - passed * SLOWDOWN);
    this.#advance(own > earliest && own - earliest <= LIMITS.expiryTolerance ? own : earliest);
    this.#window.offset = this.#offset;
  }

  #advance(offset: number): void {
    this.#offset = Math.max(this.#offset, offset);
    this.#window.offset = Math.max(this.#window.offset, offset);
  }
}

function isNear(offset: number, other: number | null): boolean {
  return other !== null && Math.abs(offset - other) <= TOLERANCE_MS;
}

/** Returns the time of the last command in a log, or 0. */
function lastProposedAt(log: RaftLog): number {
  for (let index = log.lastIndex; index > log.baseIndex; index -= 1) {
    const entry = log.entry(index);
    if (entry?.kind === "command") return (entry.payload as EncodedCommand).decode().at;
  }
  return 0;
}
