import type { FileActivity } from "../../../core/storage/file-store/session-files.ts";

/** Time after a change within which further ones join its store, in ms. */
const SOON_MS = 50;
/** Waits between the looks after a change, in ms. Agents write their conversation after the end of a turn. The last one repeats. */
const LATER_MS = [500, 1500, 6000, 50_000];
/** Interval of stores while something may be writing, in ms. */
const WRITING_MS = { turn: 30_000, other: 10_000 };
const RETRY_MS = 5000;
/** Longest pause that a slow store adds before the next one, in ms. */
const MAX_PAUSE_MS = 1000;

interface TimedFolder {
  store(): Promise<void>;
  /** Waits for the stores that have begun. */
  settled(): Promise<void>;
  writer(): FileActivity["writer"];
}

/** Decides when the folder of a session is stored while no acknowledgement waits for that. */
export class StoreTimer {
  readonly #folder: TimedFolder;
  #timer: NodeJS.Timeout | undefined;
  #dueAt = Number.POSITIVE_INFINITY;
  /** Time from which a look may compete with a turn for the CPU. */
  #dueInTurnAt = Number.POSITIVE_INFINITY;
  #pausedUntil = 0;
  /** Number of looks since the last change. */
  #looks = 0;
  #isStopped = false;

  constructor(folder: TimedFolder) {
    this.#folder = folder;
  }

  /** Reports that files may have changed. A running turn is not disturbed for its own changes. */
  touch(): void {
    this.#looks = 0;
    this.#within(Math.max(SOON_MS, this.#pausedUntil - performance.now()));
  }

  /** Call it when any store begins. */
  noteStore(): void {
    this.#dueInTurnAt = this.#folder.writer() === "turn" ? performance.now() + WRITING_MS.turn : Number.POSITIVE_INFINITY;
  }

  retry(): void {
    this.#dueInTurnAt = 0;
    this.#within(RETRY_MS);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  #within(ms: number): void {
    if (this.#isStopped || performance.now() + ms >= this.#dueAt) return;
    clearTimeout(this.#timer);
    this.#dueAt = performance.now() + ms;
    this.#timer = setTimeout(() => void this.#look(), ms).unref();
  }

  async #look(): Promise<void> {
    // The next turn may begin meanwhile.
    await this.#folder.settled();
    if (this.#isStopped) return;
    const began = performance.now();
    this.#dueAt = Number.POSITIVE_INFINITY;
    this.#dueInTurnAt = Math.min(this.#dueInTurnAt, began + WRITING_MS.turn);
    if (this.#folder.writer() === "turn" && began < this.#dueInTurnAt) return this.#within(this.#dueInTurnAt - began);
    await this.#folder.store().catch(() => this.retry());
    const [writer, now] = [this.#folder.writer(), performance.now()];
    this.#pausedUntil = now + Math.min(3 * (now - began), MAX_PAUSE_MS);
    this.#within(writer === null ? (LATER_MS[Math.min(this.#looks++, LATER_MS.length - 1)] as number) : WRITING_MS[writer]);
  }
}
