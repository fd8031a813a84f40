import { BoundedMap } from "../../core/util/bounded-map.ts";
import type { CounterIncrement, WindowCount } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { Callers } from "./callers.ts";
import {
  CHECKS,
  countingOf,
  EMAILS_OF_ADDRESS,
  EMAILS_TO_RECIPIENT,
  isFailure,
  jsonFields,
  NEW_ACCOUNTS,
  OTHERS,
  type Quota,
  STARTS,
} from "./limit-rules.ts";

/** See `Gateways.count`. Never rejects. */
export type CountShared = (counting: CounterIncrement) => Promise<WindowCount | null>;

export interface RateLimitsOptions {
  readonly callers: Callers;
  /** Returns Unix milliseconds. */
  readonly now: () => number;
  readonly countShared?: CountShared | undefined;
}

/** A request, with what it counts for. */
export interface LimitedRequest {
  readonly request: Request;
  /** Below `/auth`. */
  readonly path: string;
  /** IP address of the caller; for IPv6 its network. */
  readonly address: string;
}

type Handle = () => Promise<Response>;

/** A quota of somebody. */
interface Allowance extends Quota {
  readonly key: string;
}

const WINDOW_MS = 60_000;
/** Maximum number of counts in memory. The least recently changed one is dropped first. */
const MAX_COUNTS = 100_000;
/** Maximum number of passwords of an address that are being checked, or wait for it. */
const WAITING_PASSWORDS = 250;
const TOO_MANY = { code: "RATE_LIMITED", message: "Too many requests. Try again in a minute." };

/**
 * Limits the requests to each endpoint by account or credential, so that people who share an address do not lock each other out. Reports
 * the limits in `RateLimit` and `RateLimit-Policy`. In a cluster, the requests to all gateways count.
 */
export class RateLimits {
  readonly #options: RateLimitsOptions;
  readonly #counts = new BoundedMap<string, { readonly count: number; readonly end: number }>(MAX_COUNTS);
  readonly #passwords = new SerialQueue();
  /** Number of passwords that are being checked or wait, by key. */
  readonly #waiting = new Map<string, number>();

  constructor(options: RateLimitsOptions) {
    this.#options = options;
  }

  /** Handles a request, unless a limit forbids it. */
  async limited({ request, path, address }: LimitedRequest, handle: Handle): Promise<Response> {
    const { callers } = this.#options;
    // Further segments are parameters, which anybody can vary.
    const endpoint = path.split("/", 3).join("/");
    const of = (holder: string, quota: Quota): Allowance => ({ ...quota, key: `${endpoint} ${holder}` });
    const here = `address ${address}`;
    switch (countingOf(path)) {
      case "password":
        return this.#countFailure(of(here, CHECKS), () => this.#paced(of(here, CHECKS), handle));
      case "sign-up": {
        const paced = () => this.#paced(of(here, CHECKS), handle);
        return this.#countFailure(of(here, CHECKS), () => this.#countFirst([of(`accounts of ${here}`, NEW_ACCOUNTS)], paced, "successes"));
      }
      case "proof":
        return this.#countFailure(of(here, CHECKS), handle);
      case "guess": {
        const accounts = (await callers.accountsOf(request.headers)).map((userId) => of(`account ${userId}`, CHECKS));
        return this.#countFirst(accounts.length === 0 ? [of(here, CHECKS)] : accounts, handle, "failures");
      }
      case "email": {
        const { email } = await jsonFields(request);
        const recipient = `recipient ${typeof email === "string" ? email.toLowerCase().slice(0, 320) : ""}`;
        return this.#countFirst([of(recipient, EMAILS_TO_RECIPIENT), of(here, EMAILS_OF_ADDRESS)], handle);
      }
      case "start":
        return this.#countFirst([of(here, STARTS)], handle);
      case "other": {
        const signIn = await callers.signInOf(request.headers, (await jsonFields(request))["refreshToken"]);
        return signIn === null ? this.#countFailure(of(here, OTHERS), handle) : this.#countFirst([of(`sign-in ${signIn}`, OTHERS)], handle);
      }
    }
  }

  /** Counts a request before it is handled, because many may be sent at once. One that a limit rejects does not count. */
  async #countFirst([allowance, ...others]: readonly Allowance[], handle: Handle, counted?: "failures" | "successes"): Promise<Response> {
    if (allowance === undefined) return handle();
    const window = await this.#add(allowance, 1);
    if (window.count > allowance.max) {
      await this.#add(allowance, -1);
      return rejection(allowance, window, TOO_MANY);
    }
    const response = await this.#countFirst(others, handle, counted);
    const isGivenBack = isRejection(response) || counted === (response.ok ? "failures" : "successes");
    return withLimitHeaders(response, allowance, isGivenBack ? await this.#add(allowance, -1) : window);
  }

  /** Handles a request whatever has failed before. A failure beyond the limit keeps its reason, and gets the status 429. */
  async #countFailure(allowance: Allowance, handle: Handle): Promise<Response> {
    const response = await handle();
    if (!(await isFailure(response))) return withLimitHeaders(response, allowance, this.#known(allowance));
    const window = await this.#add(allowance, 1);
    if (window.count <= allowance.max) return withLimitHeaders(response, allowance, window);
    return rejection(allowance, window, { ...TOO_MANY, ...(await jsonFields(response)) });
  }

  /** Checks the passwords of an address one at a time once too many were wrong. That slows guessing, and leaves time for other addresses. */
  async #paced(allowance: Allowance, handle: Handle): Promise<Response> {
    const { key, max } = allowance;
    const window = this.#known(allowance);
    const waiting = this.#waiting.get(key) ?? 0;
    if (waiting >= WAITING_PASSWORDS) return rejection(allowance, window, TOO_MANY);
    this.#waiting.set(key, waiting + 1);
    try {
      return await (window.count < max ? handle() : this.#passwords.run(key, handle));
    } finally {
      const left = (this.#waiting.get(key) ?? 1) - 1;
      if (left === 0) this.#waiting.delete(key);
      else this.#waiting.set(key, left);
    }
  }

  /** Returns the count of this gateway. */
  #known({ key }: Allowance): WindowCount {
    const { count = 0, end = 0 } = this.#counts.get(key) ?? {};
    const leftMs = end - this.#options.now();
    return leftMs > 0 ? { count, leftMs } : { count: 0, leftMs: WINDOW_MS };
  }

  /** Returns the count of all gateways, if it is available. */
  async #add(allowance: Allowance, amount: number): Promise<WindowCount> {
    const { now, countShared } = this.#options;
    const known = this.#known(allowance);
    const count = Math.max(known.count + amount, 0);
    this.#counts.set(allowance.key, { count, end: now() + known.leftMs });
    return (await countShared?.({ key: `identity ${allowance.key}`, windowMs: WINDOW_MS, amount })) ?? { ...known, count };
  }
}

/** Adds the headers of a limit, unless the response has those of another that rejects it. */
function withLimitHeaders(response: Response, { name, max }: Quota, { count, leftMs }: WindowCount): Response {
  if (isRejection(response)) return response;
  response.headers.set("ratelimit-policy", `"${name}";q=${max};w=${WINDOW_MS / 1000}`);
  response.headers.set("ratelimit", `"${name}";r=${Math.max(max - Math.max(count, 0), 0)};t=${Math.ceil(leftMs / 1000)}`);
  return response;
}

function isRejection({ headers }: Response): boolean {
  return headers.has("x-retry-after");
}

function rejection(quota: Quota, window: WindowCount, body: object): Response {
  const response = withLimitHeaders(Response.json(body, { status: 429 }), quota, window);
  response.headers.set("x-retry-after", String(Math.ceil(window.leftMs / 1000)));
  return response;
}
