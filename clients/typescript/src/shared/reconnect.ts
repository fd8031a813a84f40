import { RECONNECT, type Reconnect } from "../generated/close-codes.ts";

/** The reason why a connection ended, and when to reconnect. */
export interface Disconnect {
  readonly error: Error;
  /** Time to reconnect; `soon` if the gateway did not specify one. */
  readonly reconnect: Reconnect | "soon";
  /** Minimum delay requested by the gateway, in ms. */
  readonly retryAfterMs: number;
  /** Whether another server has responded, and not just to report that the gateway is unreachable. The URL may be wrong. */
  readonly isMisdirected?: boolean;
}

/** Limits of the delay between attempts, in ms. */
export interface Backoff {
  /** Delay before the second attempt. It doubles with each further attempt (exponential backoff). */
  readonly minDelayMs: number;
  readonly maxDelayMs: number;
}

/**
 * Maximum random extension of a delay requested by the gateway, as a fraction. It prevents clients from reconnecting all at once.
 */
const SPREAD = 0.2;

/** Applies the defaults to limits that are absent or undefined. */
export function resolveBackoff(limits: Partial<Backoff> | undefined): Backoff {
  return { minDelayMs: limits?.minDelayMs ?? 250, maxDelayMs: limits?.maxDelayMs ?? 30_000 };
}

/** Returns when to reconnect after a close code. */
export function reconnectAfter(code: number): Disconnect["reconnect"] {
  return RECONNECT[code] ?? "soon";
}

/**
 * Returns an exponential delay in ms, reduced by up to half at random so that clients do not reconnect all at once. Pure.
 *
 * @param attempt number of previous attempts
 * @param random from 0 to 1
 */
export function backoff(attempt: number, { minDelayMs, maxDelayMs }: Backoff, random: number): number {
  return Math.min(maxDelayMs, minDelayMs * 2 ** attempt) * (0.5 + random / 2);
}

/**
 * Returns the delay before the next attempt to connect. Pure.
 *
 * @param attempt number of consecutive connections lost before they were stable
 * @param random from 0 to 1
 * @returns ms; null if the client must not reconnect
 */
export function reconnectDelay({ reconnect, retryAfterMs }: Disconnect, attempt: number, limits: Backoff, random: number): number | null {
  if (reconnect === "never") return null;
  const asked = retryAfterMs * (1 + SPREAD * random);
  return Math.max(asked, ownDelay(reconnect, attempt, limits, random));
}

function ownDelay(reconnect: "at-once" | "soon" | "later", attempt: number, limits: Backoff, random: number): number {
  switch (reconnect) {
    case "at-once":
      return attempt === 0 ? 0 : backoff(attempt - 1, limits, random);
    case "soon":
      return backoff(attempt, limits, random);
    case "later":
      return limits.maxDelayMs * (0.5 + random / 2);
  }
}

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
    warn(`no connection for ${this.#limitMs} ms, still trying. ${error.message}`);
  }

  end(): void {
    this.#since = null;
    this.#hasWarned = false;
  }
}

/** Reports a wrong address long before the time limit. Attempts continue, because the gateway may be starting. */
export class FirstContact {
  /** True once the gateway has responded, or the warning was written. */
  isQuiet = false;
  readonly #name: string;

  constructor(name: string) {
    this.#name = name;
  }

  warn(reason: string): void {
    if (!this.isQuiet) warn(`${this.#name} has not responded yet, still trying. ${reason}`);
    this.isQuiet = true;
  }
}

function warn(message: string): void {
  // biome-ignore lint/suspicious/noConsole: the only channel that a library has on every platform
  console.warn(`Diminuendo: ${message}`);
}
