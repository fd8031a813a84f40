/** Time before a token's expiry at which it is renewed, in ms. */
const LEAD_MS = 30_000;
/** Minimum time between two attempts, in ms. */
const MIN_DELAY_MS = 250;

/** Keeps an open connection authenticated: sends a fresh token before the current one expires. */
export class TokenRenewal {
  readonly #fetch: () => Promise<unknown>;
  readonly #send: (token: unknown) => Promise<{ readonly expiresInMs?: number }>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Incremented by every start and stop. A token obtained for an older value is discarded. */
  #generation = 0;

  constructor(fetch: () => Promise<unknown>, send: (token: unknown) => Promise<{ readonly expiresInMs?: number }>) {
    this.#fetch = fetch;
    this.#send = send;
  }

  /** @param expiresInMs lifetime of the current token, if the server reports it */
  start(expiresInMs: number | undefined): void {
    this.stop();
    if (expiresInMs !== undefined) this.#schedule(expiresInMs);
  }

  stop(): void {
    this.#generation++;
    clearTimeout(this.#timer);
  }

  #schedule(leftMs: number): void {
    const delay = Math.max(leftMs - LEAD_MS, leftMs / 2);
    if (delay < MIN_DELAY_MS) return;
    this.#timer = setTimeout(() => {
      // An attempt that fails or hangs is repeated until the token expires. Then the client reconnects, and reports its failures.
      this.#schedule(leftMs - delay);
      this.#renew().catch(() => undefined);
    }, delay);
  }

  async #renew(): Promise<void> {
    const generation = this.#generation;
    const token = await this.#fetch();
    if (generation !== this.#generation) return;
    const { expiresInMs } = await this.#send(token);
    if (generation === this.#generation) this.start(expiresInMs);
  }
}
