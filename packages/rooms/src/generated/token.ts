// Generated from clients/typescript/src/shared/token.ts by `npm run generate`. Do not edit.

import { MAX_TIMER_MS } from "./time-limit.ts";

/** A bearer token, or a function that returns a fresh one. An empty string counts as no token. */
export type TokenSource = string | (() => string | Promise<string>);

/** Time before a token's expiry at which the connection authenticates again, in ms. */
const LEAD_MS = 30_000;

/** Keeps an open connection authenticated: gets a fresh token before the current one expires. */
export class TokenRenewal {
  readonly #source: TokenSource | undefined;
  readonly #authenticate: (token: string) => Promise<unknown>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Expiry that the gateway has reported for the current token, in Unix ms on the local clock. */
  #expiresAt: number | null = null;
  /** Incremented by every start and stop. A token obtained for an older value is discarded. */
  #generation = 0;

  /** @param source only tokens from a function are renewed */
  constructor(source: TokenSource | undefined, authenticate: (token: string) => Promise<unknown>) {
    this.#source = source;
    this.#authenticate = authenticate;
  }

  /** Notes the lifetime that the gateway reports for a room token. */
  authenticated(expiresInMs: number | undefined): void {
    this.#expiresAt = expiresInMs === undefined ? null : Date.now() + expiresInMs;
  }

  /** Schedules the renewal of the token that the connection was authenticated with. */
  start(token: string | null): void {
    this.stop();
    if (token !== null && typeof this.#source === "function") this.#schedule(token);
  }

  #schedule(token: string): void {
    const expiresAt = this.#expiresAt ?? expiryOf(token);
    if (expiresAt === null) return;
    const left = expiresAt - Date.now();
    // For a short-lived token or a wrong clock, renew after half of the remaining time.
    const delay = Math.max(left - LEAD_MS, left / 2);
    if (delay > 0) this.#timer = setTimeout(() => void this.#renew(token), Math.min(delay, MAX_TIMER_MS));
  }

  stop(): void {
    this.#generation++;
    clearTimeout(this.#timer);
  }

  async #renew(last: string): Promise<void> {
    const generation = this.#generation;
    const isCurrent = () => generation === this.#generation;
    let next = last;
    // If the function hangs, it is called again. Whichever call returns first is used.
    this.#schedule(last);
    try {
      const token = typeof this.#source === "function" ? await this.#source() : last;
      if (!isCurrent()) return;
      clearTimeout(this.#timer);
      await this.#authenticate(token);
      next = token;
    } catch {
      // The renewal is retried until the token expires. Then the client reconnects.
    }
    if (isCurrent()) this.start(next);
  }
}

/** Returns when a JSON Web Token expires, in Unix ms; null if it has no expiry or is not a JSON Web Token. */
export function expiryOf(token: string): number | null {
  try {
    const payload = (token.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/");
    const { exp } = JSON.parse(atob(payload)) as { exp?: unknown };
    return typeof exp === "number" ? exp * 1000 : null;
  } catch {
    return null;
  }
}
