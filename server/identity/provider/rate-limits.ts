import { unescape as decode } from "node:querystring";
import { LRUCache } from "lru-cache";
import type { CounterIncrement, WindowCount } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { OAUTH_PATHS } from "./protocol.ts";
import { APPLICATION_TOKENS, RefreshTokens } from "./refresh-tokens.ts";
import type { Accounts } from "./store/account-store.ts";

export const CHECKS: Quota = { name: "auth", max: 10 };
export const OTHERS: Quota = { name: "read", max: 100 };
export const STARTS: Quota = { name: "read", max: 2000 };
export const NEW_ACCOUNTS: Quota = { name: "auth", max: 500 };
export const EMAILS_TO_RECIPIENT: Quota = { name: "auth", max: 3 };
export const EMAILS_OF_ADDRESS: Quota = { name: "auth", max: 300 };

/** The first one that matches applies. */
const COUNTING_RULES: readonly (readonly [RegExp, Counting])[] = [
  [/^\/sign-in\/email$/, "password"],
  [/^\/sign-up\/email$/, "sign-up"],
  [/^\/(reset-password|passkey\/verify-authentication)$/, "proof"],
  [/^\/(two-factor\/.*|change-password|device(\/approve|\/deny)?)$/, "guess"],
  [/^\/(request-password-reset|send-verification-email)$/, "email"],
  [/^\/(sign-in\/.*|device\/code|oauth\/(register|revoke)|passkey\/generate-authenticate-options)$/, "start"],
];
/** Errors by which a device with a valid code learns the state of its sign-in. */
const DEVICE_STATES: readonly unknown[] = ["authorization_pending", "slow_down", "access_denied", "expired_token"];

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
  /** Limited by size, because `max` allocates all slots at the start. */
  readonly #counts = new LRUCache<string, { readonly count: number; readonly end: number }>({
    maxSize: MAX_COUNTS,
    sizeCalculation: () => 1,
  });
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
        const signIn =
          path === OAUTH_PATHS.token
            ? await callers.applicationOf(new URLSearchParams(await request.clone().text()).getAll("refresh_token").at(-1) ?? "")
            : await callers.signInOf(request.headers, (await jsonFields(request))["refreshToken"]);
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
    const { count = 0, end = 0 } = this.#counts.peek(key) ?? {};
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

/** A number of requests in a minute. */
interface Quota {
  /** Name in the `RateLimit` headers. */
  readonly name: "auth" | "read";
  readonly max: number;
}

/**
 * Way of counting the requests to an endpoint.
 *
 * - `password`, `proof`: the request has a credential that cannot be guessed, or whose account has its own lock. It is always checked,
 *   and only failures count, per address. A `password` takes long to check.
 * - `sign-up`: like `password`, but each new account also counts per address, because it is stored and gets an email.
 * - `guess`: it tries a code or password for an account that is known already. Failures count for that account, and block further ones.
 * - `email`: it sends a message, and counts for the recipient.
 * - `start`: anybody can begin a sign-in with it, which is stored. It counts per address, up to what a large office needs.
 * - `other`: it counts for its sign-in. Without one, only failures count, per address.
 */
type Counting = "password" | "sign-up" | "proof" | "guess" | "email" | "start" | "other";

/** @param path below `/auth` */
function countingOf(path: string): Counting {
  return COUNTING_RULES.find(([pattern]) => pattern.test(path))?.[1] ?? "other";
}

/** Whether a response rejects what the caller has sent. */
async function isFailure(response: Response): Promise<boolean> {
  if (response.status < 400 || response.status >= 500) return false;
  return !DEVICE_STATES.includes((await jsonFields(response))["error"]);
}

/** Returns the fields of a JSON body, and leaves it unread. None if it is not an object. */
async function jsonFields(message: Request | Response): Promise<Readonly<Record<string, unknown>>> {
  const value: unknown = await message
    .clone()
    .json()
    .catch(() => null);
  return { ...(typeof value === "object" ? value : null) };
}

/** Holders of the credentials in a request, for counting it. This authenticates nobody. */
interface Callers {
  /** Returns the ID of the sign-in that a refresh token belongs to, or without a valid one the cookie; null if there is none. */
  signInOf(headers: Headers, refreshToken: unknown): Promise<string | null>;
  /** Returns the ID of the application that a refresh token belongs to; null if there is none. */
  applicationOf(refreshToken: string): Promise<string | null>;
  /** Returns the accounts that are signed in or wait for their second factor. A request with cookies of both counts for both. */
  accountsOf(headers: Headers): Promise<string[]>;
}

export function callers(accounts: Accounts, refreshTokens: Pick<RefreshTokens, "ownerOf">): Callers {
  const sessionsOf = (headers: Headers) =>
    accounts.query<{ id: string; userId: string }>(
      'SELECT id, "userId" FROM session WHERE token IN (?, ?)',
      ...cookieSecrets(headers, "session_token"),
    );
  return {
    async signInOf(headers, refreshToken) {
      const owner = typeof refreshToken === "string" ? await refreshTokens.ownerOf(refreshToken, Date.now()) : null;
      if (owner !== null) return owner.sessionId;
      return headers.has("cookie") ? ((await sessionsOf(headers))[0]?.id ?? null) : null;
    },
    async applicationOf(refreshToken) {
      return (await new RefreshTokens(accounts, APPLICATION_TOKENS).ownerOf(refreshToken, Date.now()))?.sessionId ?? null;
    },
    async accountsOf(headers) {
      const sql = 'SELECT value AS "userId" FROM verification WHERE identifier IN (?, ?)';
      const waiting = await accounts.query<{ userId: string }>(sql, ...cookieSecrets(headers, "two_factor"));
      return [...new Set([...(await sessionsOf(headers)), ...waiting].map(({ userId }) => userId))];
    },
  };
}

/**
 * Returns the secrets in a cookie of the library, without their signatures: under its name with HTTPS, and without. Each is empty if there
 * is none. They must be read as the library reads them, or a request would count for nobody: the first cookie, unquoted and decoded.
 */
function cookieSecrets(headers: Headers, name: string): string[] {
  const cookies = (headers.get("cookie") ?? "").split(";").map((cookie) => cookie.split("=", 2).map((part) => part.trim()));
  return [`__Secure-diminuendo.${name}`, `diminuendo.${name}`].map((wanted) => {
    const [, value = ""] = cookies.find((parts) => parts.length === 2 && parts[0] === wanted) ?? [];
    return /^"?([\w-]+)\./.exec(decode(value))?.[1] ?? "";
  });
}
