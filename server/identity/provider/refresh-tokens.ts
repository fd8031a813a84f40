import { hashOfToken, newToken } from "../../core/security/tokens.ts";
import { type Accounts, statement } from "./store/account-store.ts";

/** Time for which the previous token still works, in ms: two terminals may have read the same one. */
const GRACE_MS = 30_000;

/** Kind of the tokens of applications. They must not work where those of devices do, not even in an earlier version. */
export const APPLICATION_TOKENS = "application:";

/** Session of a token. */
export interface RefreshTokenOwner {
  readonly sessionId: string;
  /** Whether the token was replaced long ago, so that somebody else may have it. */
  readonly isReused: boolean;
}

/** Refresh tokens of clients without cookies. Each works once; only hashes are stored. */
export class RefreshTokens {
  readonly #accounts: Accounts;
  readonly #hashOf: (token: string) => string;

  /** @param kind prefix of the stored hashes. Tokens of other kinds are not found */
  constructor(accounts: Accounts, kind = "") {
    this.#hashOf = (token) => kind + hashOfToken(token);
    this.#accounts = accounts;
  }

  /** Creates the first token of a session. */
  async create(sessionId: string): Promise<string> {
    const token = newToken();
    await this.#accounts.run("INSERT INTO refresh_token (hash, session_id) VALUES (?, ?)", this.#hashOf(token), sessionId);
    return token;
  }

  /** Finds the session of a token; null if there is none. */
  async ownerOf(token: string, now: number): Promise<RefreshTokenOwner | null> {
    const sql = "SELECT session_id, replaced_at FROM refresh_token WHERE hash = ?";
    const [row] = await this.#accounts.query<{ session_id: string; replaced_at: number | null }>(sql, this.#hashOf(token));
    if (row === undefined) return null;
    return { sessionId: row.session_id, isReused: row.replaced_at !== null && now - row.replaced_at >= GRACE_MS };
  }

  /** Replaces a token. Returns the next one; null if the token was replaced already, as by one of several concurrent uses. */
  async replace(token: string, now: number, next = newToken()): Promise<string | null> {
    const hash = this.#hashOf(token);
    const isReplaced = await this.#accounts.transact([
      { sql: "UPDATE refresh_token SET replaced_at = ? WHERE hash = ? AND replaced_at IS NULL", params: [now, hash], isCondition: true },
      statement(
        "INSERT INTO refresh_token (hash, session_id) SELECT ?, session_id FROM refresh_token WHERE hash = ?",
        this.#hashOf(next),
        hash,
      ),
    ]);
    return isReplaced ? next : null;
  }
}
