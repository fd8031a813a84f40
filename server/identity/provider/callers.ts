import { unescape as decode } from "node:querystring";
import type { RefreshTokens } from "./refresh-tokens.ts";
import type { Accounts } from "./store/account-store.ts";

/** Holders of the credentials in a request, for counting it. This authenticates nobody. */
export interface Callers {
  /** Returns the ID of the sign-in that a refresh token belongs to, or without a valid one the cookie; null if there is none. */
  signInOf(headers: Headers, refreshToken: unknown): Promise<string | null>;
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
