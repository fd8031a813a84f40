import type { FileActivity } from "../../../core/storage/file-store/session-files.ts";

/** Time after a change within which further ones join its store, in ms. */
const SOON_MS = 50;
/** Waits between the looks after a change, in ms. Agents write their conversation after the end of a turn. The last one repeats. */
const LATER_MS = [2000, 10_000, 60_000];
/** Interval of stores while something may be writing, in ms. */
const WRITING_MS = { turn: 30_000, other: 10_000 };
const RETRY_MS = 5000;
/** Longest pause that a slow store adds before the next one, in ms. */
const MAX_PAUSE_MS = 1000;

/** Decides when the folder of a session is stored. */
export class StoreTimer {
  readonly #store: () => Promise<void>;
  readonly #writer: () => FileActivity["writer"];
  #timer: NodeJS.Timeout | undefined;
  #dueAt = Number.POSITIVE_INFINITY;
  /** Time from which a look may compete with a turn for the CPU. */
  #dueInTurnAt = Number.POSITIVE_INFINITY;
  #pausedUntil = 0;
  /** Number of looks since the last change. */
  #looks = 0;
  #isStopped = false;

  constructor(store: () => Promise<void>, writer: () => FileActivity["writer"]) {
    this.#store = store;
    this.#writer = writer;
  }

  /** Reports that files may have changed. A running turn is not disturbed for its own changes. */
  touch(isByPerson: boolean): void {
    this.#looks = 0;
    if (isByPerson) this.#dueInTurnAt = 0;
    this.#within(Math.max(SOON_MS, this.#pausedUntil - performance.now()));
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
    const began = performance.now();
    this.#dueAt = Number.POSITIVE_INFINITY;
    this.#dueInTurnAt = Math.min(this.#dueInTurnAt, began + WRITING_MS.turn);
    if (this.#writer() === "turn" && began < this.#dueInTurnAt) return this.#within(this.#dueInTurnAt - began);
    this.#dueInTurnAt = this.#writer() === "turn" ? began + WRITING_MS.turn : Number.POSITIVE_INFINITY;
    await this.#store().catch(() => this.retry());
    const [writer, now] = [this.#writer(), performance.now()];
    this.#pausedUntil = now + Math.min(3 * (now - began), MAX_PAUSE_MS);
    this.#within(writer === null ? (LATER_MS[Math.min(this.#looks++, LATER_MS.length - 1)] as number) : WRITING_MS[writer]);
  }
}
