/** Time at which commits reach the disk: within a second, or before they are acknowledged. */
export type DataSync = "interval" | "commit";

/** Time from the first unsynced write to its sync, in ms. The disk has the rest of the second. */
const SYNC_DELAY_MS = 800;

/** Runs a sync some time after a write. It has no timer while nothing is written. */
export class SyncTimer {
  readonly #sync: () => void;
  #timer: NodeJS.Timeout | undefined;

  constructor(sync: () => void) {
    this.#sync = sync;
  }

  /** Call after each write. */
  start(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#sync();
    }, SYNC_DELAY_MS);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
