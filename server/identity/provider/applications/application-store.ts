import { hashOfToken, newToken } from "../../../core/security/tokens.ts";
import { type Accounts, statement } from "../store/account-store.ts";
import type { AuthorizationRequest } from "./authorization-request.ts";

/** An application that a person has allowed. It has its own session, so whatever ends sign-ins also ends it. */
export interface Application {
  /** ID of its session. */
  readonly id: string;
  readonly tenantId: string;
  readonly clientId: string;
  readonly name: string;
  readonly redirectUri: string;
  /** Separated by spaces. */
  readonly scope: string;
  readonly challenge: string;
  /** Single sign-on provider of the session that has allowed it. */
  readonly provider: string | null;
  readonly createdAt: string;
  /** Time of its last token. */
  readonly updatedAt: string;
}

const SELECT = `SELECT id, tenant_id AS "tenantId", client_id AS "clientId", name, redirect_uri AS "redirectUri", scope, challenge, provider,
  "createdAt", "updatedAt" FROM application JOIN session ON session.id = session_id`;

/** Reads and writes the applications that people have allowed. */
export class ApplicationStore {
  readonly #accounts: Accounts;

  constructor(accounts: Accounts) {
    this.#accounts = accounts;
  }

  /** Stores the application of a new session. Returns its authorization code. */
  async add(id: string, tenantId: string, { clientId, name, redirectUri, scopes, challenge }: AuthorizationRequest): Promise<string> {
    const code = newToken();
    const sql = `INSERT INTO application (session_id, tenant_id, client_id, name, redirect_uri, scope, challenge, code_hash, is_redeemed)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0)`;
    await this.#accounts.run(sql, id, tenantId, clientId, name, redirectUri, scopes.join(" "), challenge, hashOfToken(code));
    return code;
  }

  async read(id: string): Promise<Application | undefined> {
    return (await this.#accounts.query<Application>(`${SELECT} WHERE session_id = ?`, id))[0];
  }

  async withCode(code: string): Promise<Application | undefined> {
    return (await this.#accounts.query<Application>(`${SELECT} WHERE code_hash = ?`, hashOfToken(code)))[0];
  }

  /** Lists the applications of a person, the most recently used first. */
  ofPerson(userId: string, now: number): Promise<Application[]> {
    const sql = `${SELECT} WHERE "userId" = ? AND "expiresAt" > ? ORDER BY "updatedAt" DESC`;
    return this.#accounts.query<Application>(sql, userId, new Date(now).toISOString());
  }

  /** Records the use of an application's code. Returns false if it was used before. */
  async redeem(id: string): Promise<boolean> {
    return (await this.#accounts.run("UPDATE application SET is_redeemed = 1 WHERE session_id = ? AND is_redeemed = 0", id)) === 1;
  }

  /** Lets an application live on, and forgets the refresh tokens that were replaced more than a lifetime ago. */
  async extend(id: string, now: number, lifetimeMs: number): Promise<void> {
    const [updatedAt, expiresAt] = [new Date(now).toISOString(), new Date(now + lifetimeMs).toISOString()];
    await this.#accounts.transact([
      statement('UPDATE session SET "updatedAt" = ?, "expiresAt" = ? WHERE id = ?', updatedAt, expiresAt, id),
      statement("DELETE FROM refresh_token WHERE session_id = ? AND replaced_at < ?", id, now - lifetimeMs),
    ]);
  }
}
