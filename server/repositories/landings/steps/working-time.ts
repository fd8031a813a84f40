/** The time for which a turn may still work. It is not stored, so that the time for which a gateway is down never counts. */
export class WorkingTime {
  readonly #end = new AbortController();
  #leftMs: number | undefined;
  #running: { readonly timer: NodeJS.Timeout; readonly since: number } | undefined;

  /** @param minutes undefined for no limit */
  constructor(minutes: number | undefined) {
    this.#leftMs = minutes && minutes * 60_000;
  }

  /** Aborted when the time is used up. */
  get signal(): AbortSignal {
    return this.#end.signal;
  }

  run(): void {
    if (this.#leftMs !== undefined)
      this.#running ??= { timer: setTimeout(() => this.#end.abort(), this.#leftMs), since: performance.now() };
  }

  pause(): void {
    if (this.#running === undefined || this.#leftMs === undefined) return;
    clearTimeout(this.#running.timer);
    this.#leftMs = Math.max(this.#leftMs - (performance.now() - this.#running.since), 0);
    this.#running = undefined;
  }
}
