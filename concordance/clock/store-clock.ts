/** Clocks of a machine, in ms. */
export interface MachineClocks {
  /** Real time since some moment in the past. Cannot be set. */
  readonly elapsed: () => number;
  /** Unix time. Can be set, and may be wrong. */
  readonly wall: () => number;
}

/** Difference between two clocks that is not worth a correction or a warning, in ms. */
export const TOLERANCE_MS = 1_000;
/** Precision of the time that is known from before a restart, in ms. */
const PRECISION_MS = 50;
/** Time for which the machine's clock must run evenly before the store's time is corrected, in ms. */
const TRUSTED_AFTER_MS = 600_000;
/** Rate of the store's time while it is far ahead of the machine's clock. Entries then live longer, but only by a ninth. */
const SLOW_RATE = 0.9;
/** Deviation of the rate that removes small differences. Clocks that are synchronized over a network deviate by as much. */
const FINE_RATE = 0.0005;
/** Share by which a follower's time may fall back, so that it follows a slower leader but not a late heartbeat. */
const FALL_RATE = 0.2;

/**
 * Time of the store in Unix milliseconds, which decides when entries expire. It advances with real time, so that setting a machine's
 * clock neither ends an entry early nor keeps it. The leader's time counts: followers take it over from heartbeats, and continue it
 * when they become leader.
 */
export class StoreClock {
  readonly #clocks: MachineClocks;
  /** Whether no other node has sent the time since the machine was restarted. */
  #isGuessed: boolean;
  /** Whether the time continues from the last known one, because the machine's clock may be ahead. */
  #isHeld = false;
  /** Latest time that the store is known to have reached. */
  #reached = 0;
  /** The time of the store was `#time` when `#elapsed` ms had elapsed, and has advanced at `#rate` since. */
  #time: number;
  #elapsed: number;
  #rate = 1;
  /** Term of the leader that it follows, and the moment of the last heartbeat. */
  #term = 0;
  #heardAt = 0;
  /** Difference between the machine's clock and real time, and the moment since which it has not changed. */
  #wallOffset: number;
  #evenSince: number;

  /** @param known current time as far as it is known from before a restart, or null. Without it, the machine's clock is right. */
  constructor(clocks: MachineClocks, known: number | null = null) {
    this.#clocks = clocks;
    const [elapsed, wall] = [clocks.elapsed(), clocks.wall()];
    this.#elapsed = elapsed;
    this.#time = known === null || Math.abs(known - wall) <= PRECISION_MS ? wall : known;
    this.#isGuessed = known === null;
    this.#wallOffset = wall - elapsed;
    this.#evenSince = elapsed;
  }

  now(): number {
    return Math.floor(this.#at(this.#clocks.elapsed()));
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
    return Math.round(this.#clocks.wall() - this.#at(this.#clocks.elapsed()));
  }

  /** Advances it to a time that the store has reached already. */
  reached(time: number): void {
    this.#reached = Math.max(this.#reached, time);
    const elapsed = this.#clocks.elapsed();
    if (time > this.#at(elapsed)) this.#set(time, elapsed);
  }

  /**
   * Continues from the latest time of the store that is known, if the time is only that of the machine's clock. That may be ahead, and
   * would end entries early. If it is behind, entries written next would end as soon as earlier commands are applied.
   */
  hold(latest: number): void {
    this.reached(latest);
    const elapsed = this.#clocks.elapsed();
    if (!this.#isGuessed || this.#isHeld || latest === 0 || latest >= this.#at(elapsed)) return;
    this.#set(latest, elapsed);
    this.#isHeld = true;
  }

  /**
   * Trusts the machine's clock again as soon as that ends no entry, or when it has run evenly for ten minutes. Call it before the time
   * is used for a write.
   *
   * @param nextExpiry time at which the next entry expires, or null
   */
  release(nextExpiry: number | null): void {
    if (!this.#isHeld) return;
    const [elapsed, wall] = [this.#clocks.elapsed(), this.#clocks.wall()];
    if (nextExpiry !== null && nextExpiry <= wall && elapsed - this.#evenSince < TRUSTED_AFTER_MS) return;
    this.#isHeld = false;
    this.#set(Math.max(wall, this.#at(elapsed)), elapsed);
  }

  /** Time from which the life of a new entry counts. The store may soon continue with that of the machine's clock. */
  get nowForLives(): number {
    return this.#isHeld ? Math.max(this.now(), Math.floor(this.#clocks.wall())) : this.now();
  }

  /** Returns the time for the followers. From then on it is the time of the store, even if it was guessed. */
  lead(): number {
    this.#isGuessed = false;
    return this.now();
  }

  /** Whether the machine was restarted, and neither the leader nor a voter that knows the time has sent it since. */
  get isGuessed(): boolean {
    return this.#isGuessed;
  }

  /**
   * Learns the time from a voter. A candidate whose machine was restarted does not know the time of the store, and its clock may be
   * ahead. If the voter does not know it either, the earlier time counts, so that no entry expires early.
   */
  learn(time: number, isGuessed: boolean): void {
    if (!this.#isGuessed) return;
    const elapsed = this.#clocks.elapsed();
    this.#set(Math.max(this.#reached, isGuessed ? Math.min(time, this.#at(elapsed)) : time), elapsed);
    this.#isGuessed = isGuessed;
    if (!isGuessed) this.#isHeld = false;
  }

  /** Follows the time in a heartbeat of the leader. */
  follow(term: number, time: number): void {
    if (term < this.#term) return;
    this.#isGuessed = false;
    this.#isHeld = false;
    const elapsed = this.#clocks.elapsed();
    const least = term === this.#term ? this.#at(elapsed) - (elapsed - this.#heardAt) * FALL_RATE : time;
    this.#term = term;
    this.#heardAt = elapsed;
    this.#rate = 1;
    this.#set(Math.max(time, least), elapsed);
  }

  /**
   * Corrects the leader's time. A small difference disappears slowly. A large one counts once the machine's clock has run evenly for ten
   * minutes: the time is then slowed down while it is ahead, and advanced if it is behind. Call it regularly.
   *
   * @param expires whether an entry is going to expire. Its time would be cut short, so that nothing is advanced meanwhile
   */
  correct(expires: boolean): void {
    const [elapsed, wall] = [this.#clocks.elapsed(), this.#clocks.wall()];
    const offset = wall - elapsed;
    if (Math.abs(offset - this.#wallOffset) > TOLERANCE_MS) {
      this.#wallOffset = offset;
      this.#evenSince = elapsed;
    }
    const isTrusted = elapsed - this.#evenSince >= TRUSTED_AFTER_MS;
    const behind = wall - this.#at(elapsed);
    this.#set(isTrusted && behind > TOLERANCE_MS && !expires ? wall : this.#at(elapsed), elapsed);
    this.#rate = isTrusted || Math.abs(behind) <= TOLERANCE_MS ? rateFor(behind) : 1;
  }

  #at(elapsed: number): number {
    return this.#time + (elapsed - this.#elapsed) * this.#rate;
  }

  #set(time: number, elapsed: number): void {
    this.#time = time;
    this.#elapsed = elapsed;
  }
}

function rateFor(behind: number): number {
  return behind < -TOLERANCE_MS ? SLOW_RATE : 1 + Math.sign(behind) * FINE_RATE;
}
