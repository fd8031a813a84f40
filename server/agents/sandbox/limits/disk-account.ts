const MIB = 1024 ** 2;
/** Use of the reserve that a session is allowed, so that its agent can still run, read and delete. */
export const ALLOWANCE: Space = { bytes: 16 * MIB, inodes: 1024 };
/** Smallest fall of the free space that is examined. */
const STEP: Space = { bytes: MIB, inodes: 128 };
/** Bytes that a process must write between two samples to count as a writer. */
const WRITER_BYTES = MIB / 4;
/** Distance from the reserve within which samples are taken, and their interval in ms. The first one below it needs an earlier one. */
const NEAR = { bytes: 4096 * MIB, intervalMs: 2_000 };
/** Time in ms from a fall that no writer explains until the session's files are searched. */
const SEARCH_DELAY_MS = 600;
/** Factor between two samples beyond which the activity of a process is sudden. */
const SUDDEN_FACTOR = 4;
/** Activity of a process that has run for one tick of the kernel's clock. */
export const TICK_ACTIVITY = 100;

/** An amount of a file system. */
export interface Space {
  readonly bytes: number;
  readonly inodes: number;
}

/** Counters of a process. They include those of the children that it has reaped. */
export interface ProcessCounters {
  readonly parent: number;
  /** Bytes written to disks, also to deleted files; null if the process hides them. */
  readonly written: number | null;
  /** A measure of CPU time and page faults. */
  readonly activity: number;
}

/** Counters by process ID. */
export type Sample = ReadonlyMap<number, ProcessCounters>;

/** A fall of the free space during which the session was active. */
export interface UnexplainedFall {
  /** Unix time in ms at which it began. */
  readonly since: number;
  /** ID of the most active process, if both the fall and its activity continue; else null. */
  readonly suspect: number | null;
}

interface Fall extends Space, UnexplainedFall {
  /** Time of its latest sample, and the activity by process ID since the one before. */
  readonly at: number;
  readonly activity: ReadonlyMap<number, number>;
}

/** Decides whether one session uses the reserve of one file system. It blames a session only while the free space falls. Pure. */
export class DiskAccount {
  readonly #reserve: Space;
  #last: { free: Space; readonly at: number; readonly sample: Sample } | null = null;
  /** Bytes that the session has written into the reserve. */
  #charged = 0;
  /** Processes that wrote before the last sample. */
  #writers = new Set<number>();
  #fall: Fall | null = null;
  /** Time at which `#fall` exceeded the allowance. */
  #exceededAt: number | null = null;

  constructor(reserve: Space) {
    this.#reserve = reserve;
  }

  /** Whether the session has written into the reserve, and was still active at the last sample. */
  get isCharged(): boolean {
    return this.#charged > 0 && this.#fall?.at === this.#last?.at;
  }

  /** Takes note of the free space, and returns whether `add` needs a sample. */
  observe(free: Space, now: number): boolean {
    const isLow = free.bytes < this.#reserve.bytes || free.inodes < this.#reserve.inodes;
    if (!isLow) this.reset();
    if (free.bytes > this.#reserve.bytes + NEAR.bytes && free.inodes >= 2 * this.#reserve.inodes) {
      this.#last = null;
      return false;
    }
    const last = this.#last;
    if (last === null) return true;
    last.free = { bytes: Math.max(last.free.bytes, free.bytes), inodes: Math.max(last.free.inodes, free.inodes) };
    if (isLow) return reaches(this.#fallInReserve(last.free, free), STEP);
    return (
      now - last.at >= NEAR.intervalMs && reaches({ bytes: last.free.bytes - free.bytes, inodes: last.free.inodes - free.inodes }, STEP)
    );
  }

  /** Adds a sample. Returns the bytes by ID of the processes that keep writing although the allowance is used up. */
  add(free: Space, sample: Sample, now: number): Map<number, number> {
    const last = this.#last;
    this.#last = { free, at: now, sample };
    if (last === null) return new Map();
    const fall = this.#fallInReserve(last.free, free);
    const activity = growth(last.sample, sample, (counters) => counters.activity);
    if (!reaches(fall, STEP) || activity.size === 0) return new Map();
    const { since = last.at, bytes = 0, inodes = 0 } = this.#fall ?? {};
    const suspect = steadilyActive(this.#fall?.activity, activity);
    this.#fall = { since, suspect, bytes: bytes + fall.bytes, inodes: inodes + fall.inodes, activity, at: now };
    if (reaches(this.#fall, ALLOWANCE)) this.#exceededAt ??= now;

    const written = growth(last.sample, sample, (counters) => counters.written ?? 0);
    for (const [pid, amount] of activity) if (sample.get(pid)?.written === null && amount >= TICK_ACTIVITY) written.set(pid, fall.bytes);
    const writers = [...written].filter(([, amount]) => amount >= WRITER_BYTES);
    // A process that has written only once may merely have reaped the writer.
    const blamed = this.#charged >= ALLOWANCE.bytes && fall.bytes >= STEP.bytes ? writers.filter(([pid]) => this.#writers.has(pid)) : [];
    const total = writers.reduce((sum, [, amount]) => sum + amount, 0);
    this.#charged += Math.min(total, fall.bytes);
    if (writers.length > 0) this.#writers = new Set(writers.map(([pid]) => pid));
    return new Map(blamed);
  }

  /** Whether `takeFall` has a result. */
  hasFall(now: number): boolean {
    return this.#exceededAt !== null && now - this.#exceededAt >= SEARCH_DELAY_MS;
  }

  /** Returns and forgets the fall that only the session's files can explain: counters miss `fallocate`, inodes and writers that exit. */
  takeFall(): UnexplainedFall | null {
    const [fall, exceededAt] = [this.#fall, this.#exceededAt];
    this.#fall = null;
    this.#exceededAt = null;
    if (fall === null || exceededAt === null) return null;
    return { since: fall.since, suspect: fall.at - exceededAt >= SEARCH_DELAY_MS / 2 ? fall.suspect : null };
  }

  /** Grants the allowance again. */
  reset(): void {
    this.#charged = 0;
    this.#writers.clear();
    this.takeFall();
  }

  #fallInReserve(from: Space, to: Space): Space {
    const fall = (unit: keyof Space) => Math.max(0, Math.min(from[unit], this.#reserve[unit]) - to[unit]);
    return { bytes: fall("bytes"), inodes: fall("inodes") };
  }
}

/** Whether the bytes or the inodes of an amount reach those of a threshold. */
export function reaches(amount: Space, threshold: Space): boolean {
  return amount.bytes >= threshold.bytes || amount.inodes >= threshold.inodes;
}

/** Returns the most active process, unless its activity is sudden: it may merely have reaped a command that has finished. */
function steadilyActive(before: ReadonlyMap<number, number> | undefined, after: ReadonlyMap<number, number>): number | null {
  const [pid, amount] = [...after].reduce((max, entry) => (entry[1] > max[1] ? entry : max));
  return (before?.get(pid) ?? 0) * SUDDEN_FACTOR >= amount ? pid : null;
}

/** Returns the growth of a counter by process ID. What an exited process had counted before does not count again for its ancestor. */
function growth(before: Sample, after: Sample, read: (counters: ProcessCounters) => number): Map<number, number> {
  const grown = new Map([...after].map(([pid, counters]) => [pid, read(counters)]));
  const heirs = new Map<number, number>();
  for (const [pid, counters] of before) {
    const heir = after.has(pid) ? pid : (heirs.get(counters.parent) ?? 0);
    heirs.set(pid, heir);
    grown.set(heir, (grown.get(heir) ?? 0) - read(counters));
  }
  return new Map([...grown].filter(([, amount]) => amount > 0));
}
