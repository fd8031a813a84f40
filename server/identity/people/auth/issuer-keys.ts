import { errors, type JWTVerifyGetKey } from "jose";
import { withTimeout } from "../../../../packages/async/timeout.ts";
import { displayUrl, findKeys, KeySearchError, type KeySet } from "./key-search.ts";

export interface IssuerKeysOptions {
  issuer: string;
  /** URL of the key set; null to find it by discovery. */
  jwksUrl: string | null;
  /** Called when the reason changes why the keys cannot be fetched; null after a successful fetch. */
  onProblem: (problem: string | null) => void;
  /** Average minimum time between searches for unknown keys, in ms; 5 s by default. */
  searchPauseMs?: number;
  /** Returns monotonic time in ms. */
  clock: () => number;
}

/** Age at which keys are fetched again, in ms. */
const FRESH_MS = 600_000;
/** Maximum age of keys while they cannot be fetched again, in ms. */
const USABLE_MS = 86_400_000;
/** Delay after a failed fetch while older keys are usable, in ms. */
const PAUSE_MS = 30_000;
const SEARCH_PAUSE_MS = 5000;
/** Burst of searches, so that a token with a foreign key does not delay the search for a new one. */
const SEARCHES = 5;
/** Time limit of `check` in ms. Lower than that of `/ready`, so that the reason is reported. */
const CHECK_MS = 1500;

/** Public keys of an issuer. Fetched on first use, and again when they are old or a token has an unknown key id. */
export class IssuerKeys {
  readonly #options: IssuerKeysOptions;
  #keys: KeySet | undefined;
  #fetchedAt = Number.NEGATIVE_INFINITY;
  #pausedUntil = Number.NEGATIVE_INFINITY;
  /** Time at which the full burst of searches is available again. */
  #searchedUntil = Number.NEGATIVE_INFINITY;
  #fetching: Promise<void> | undefined;
  /** The next search, which has not begun yet. */
  #nextSearch: Promise<void> | undefined;
  #problem: string | null | undefined;

  constructor(options: IssuerKeysOptions) {
    this.#options = options;
  }

  /**
   * Finds the key of a token.
   *
   * @throws KeySearchError if the keys cannot be fetched; JOSEError if none of them matches
   */
  readonly find: JWTVerifyGetKey = async (header, token) => {
    const keys = await this.#current();
    try {
      return await keys(header, token);
    } catch (error) {
      if (!(error instanceof errors.JWKSNoMatchingKey) || this.#isPaused) throw error;
      this.#nextSearch ??= this.#search();
      await this.#nextSearch;
      return (this.#keys ?? keys)(header, token);
    }
  };

  /**
   * Fetches the keys at startup, so that a wrong address is reported at once. The keys count as old and are fetched again on first use.
   */
  async prepare(): Promise<void> {
    await this.#fetch().catch(() => undefined);
    this.#fetchedAt = Math.min(this.#fetchedAt, this.#options.clock() - FRESH_MS);
  }

  /**
   * Fetches the keys unless they are fresh.
   *
   * @throws KeySearchError
   */
  async check(): Promise<void> {
    if (this.#age < FRESH_MS) return;
    const { issuer, jwksUrl } = this.#options;
    const late = () => new KeySearchError(`No keys came from ${displayUrl(jwksUrl ?? issuer)} within ${CHECK_MS / 1000} s.`);
    await withTimeout(this.#fetch(), CHECK_MS, late);
  }

  get #age(): number {
    return this.#options.clock() - this.#fetchedAt;
  }

  get #isPaused(): boolean {
    return this.#options.clock() < this.#pausedUntil;
  }

  /**
   * Fetches the keys for tokens whose key is unknown, as soon as the limit allows. Every token that comes until then shares the search.
   * So strangers with invented key IDs can delay a token with a new key, but not have it rejected.
   */
  async #search(): Promise<void> {
    const { clock, searchPauseMs = SEARCH_PAUSE_MS } = this.#options;
    const now = clock();
    this.#searchedUntil = Math.max(this.#searchedUntil, now) + searchPauseMs;
    const wait = this.#searchedUntil - now - SEARCHES * searchPauseMs;
    if (wait > 0) await new Promise((resolve) => setTimeout(resolve, wait));
    // A fetch that is running may have begun before the key was published.
    await this.#fetching?.catch(() => undefined);
    this.#nextSearch = undefined;
    await this.#fetch();
  }

  #pause(): void {
    this.#pausedUntil = this.#options.clock() + PAUSE_MS;
  }

  /** Returns the current keys. Older keys are used for up to a day while the issuer is unavailable. */
  async #current(): Promise<KeySet> {
    const isUsable = this.#keys !== undefined && this.#age < USABLE_MS;
    if (this.#age >= FRESH_MS && !(isUsable && this.#isPaused)) {
      await this.#fetch().catch((error: unknown) => {
        if (!isUsable) throw error;
        this.#pause();
      });
    }
    return this.#keys as KeySet;
  }

  /** Fetches the keys. Concurrent calls share one fetch. */
  #fetch(): Promise<void> {
    this.#fetching ??= this.#replace().finally(() => {
      this.#fetching = undefined;
    });
    return this.#fetching;
  }

  async #replace(): Promise<void> {
    const { issuer, jwksUrl, clock } = this.#options;
    try {
      this.#keys = await findKeys(issuer, jwksUrl);
      this.#fetchedAt = clock();
      this.#report(null);
    } catch (error) {
      this.#report((error as Error).message);
      throw error;
    }
  }

  #report(problem: string | null): void {
    if (problem === this.#problem) return;
    this.#problem = problem;
    this.#options.onProblem(problem);
  }
}
