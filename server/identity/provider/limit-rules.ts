/** A number of requests in a minute. */
export interface Quota {
  /** Name in the `RateLimit` headers. */
  readonly name: "auth" | "read";
  readonly max: number;
}

/**
 * Way of counting the requests to an endpoint.
 *
 * - `password`, `proof`: the request has a credential that cannot be guessed, or whose account has a lock of its own. It is always checked,
 *   and only failures count, per address. A `password` takes long to check.
 * - `sign-up`: like `password`, but each new account also counts per address, because it is stored and gets an email.
 * - `guess`: it tries a code or password for an account that is known already. Failures count for that account, and block further ones.
 * - `email`: it sends a message, and counts for the recipient.
 * - `start`: anybody can begin a sign-in with it, which is stored. It counts per address, up to what a large office needs.
 * - `other`: it counts for its sign-in. Without one, only failures count, per address.
 */
export type Counting = "password" | "sign-up" | "proof" | "guess" | "email" | "start" | "other";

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
  [/^\/(sign-in\/.*|device\/code|passkey\/generate-authenticate-options)$/, "start"],
];
/** Errors by which a device with a valid code learns the state of its sign-in. */
const DEVICE_STATES: readonly unknown[] = ["authorization_pending", "slow_down", "access_denied", "expired_token"];

/** @param path below `/auth` */
export function countingOf(path: string): Counting {
  return COUNTING_RULES.find(([pattern]) => pattern.test(path))?.[1] ?? "other";
}

/** Whether a response rejects what the caller has sent. */
export async function isFailure(response: Response): Promise<boolean> {
  if (response.status < 400 || response.status >= 500) return false;
  return !DEVICE_STATES.includes((await jsonFields(response))["error"]);
}

/** Returns the fields of a JSON body, and leaves it unread. None if it is no object. */
export async function jsonFields(message: Request | Response): Promise<Readonly<Record<string, unknown>>> {
  const value: unknown = await message
    .clone()
    .json()
    .catch(() => null);
  return { ...(typeof value === "object" ? value : null) };
}
