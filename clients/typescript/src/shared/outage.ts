/** The time for which a connection or a stream has failed without interruption. */
export class Outage {
  readonly #limitMs: number;
  #since: number | null = null;
  #hasWarned = false;

  /** @param limitMs the caller's time limit */
  constructor(limitMs: number) {
    this.#limitMs = limitMs;
  }

  /** Starts the outage, unless it has started. Returns when it did. */
  start(): number {
    this.#since ??= performance.now();
    return this.#since;
  }

  /** Time until the outage exceeds the limit, in ms. Starts the outage. */
  get leftMs(): number {
    return this.start() + this.#limitMs - performance.now();
  }

  /** Writes a warning, once for each outage that exceeds the limit. For callers who do not listen to failed attempts. */
  warn(error: Error): void {
    if (this.leftMs > 0 || this.#hasWarned) return;
    this.#hasWarned = true;
    // biome-ignore lint/suspicious/noConsole: the only channel that a library has on every platform
    console.warn(`Diminuendo: no connection for ${this.#limitMs} ms, still trying. ${error.message}`);
  }

  end(): void {
    this.#since = null;
    this.#hasWarned = false;
  }
}
