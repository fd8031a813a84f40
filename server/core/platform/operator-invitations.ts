import { randomUUID } from "node:crypto";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { hashOfToken, newToken } from "../security/tokens.ts";
import type { Actor } from "../storage/journal-entry.ts";
import { byUser } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { PlatformDatabase } from "./platform-database.ts";
import { platformEntry } from "./platform-entry.ts";

export interface Person {
  readonly userId: string;
  readonly email: string;
}

/** A person who has accepted the invitation, and becomes owner of its tenant. */
export interface NewOperator {
  readonly invitationId: string;
  readonly tenantId: string;
  readonly userId: string;
  /** Null once the registry of the tenant has the owner. */
  readonly email: string | null;
}

/** Time for which an invitation can be accepted, in ms. */
const LIFETIME_MS = 86_400_000;
const OPEN = "token_hash = ? AND accepted_by IS NULL AND expires_at > ?";
const END_OPEN = { sql: "DELETE FROM operator_invitations WHERE accepted_by IS NULL", params: [] };

/**
 * The invitation by which a person becomes an operator, and owner of a tenant. There is one at a time, and it works once.
 *
 * The registry of the tenant is another file. `accept` therefore records who becomes owner, and `finish` has to follow when the registry
 * has them; `accepted` lists those for whom it has not.
 */
export class OperatorInvitations {
  readonly #database: PlatformDatabase;
  readonly #now: () => number;

  /** @param now returns Unix milliseconds */
  constructor(database: PlatformDatabase, now: () => number) {
    this.#database = database;
    this.#now = now;
  }

  /** Creates an invitation in place of those before, unless `keepsEarlier`. The token is returned this once. */
  async create(tenantId: string, actor: Actor, keepsEarlier = false): Promise<{ token: string; expiresAt: number }> {
    const time = this.#now();
    const token = newToken();
    const expiresAt = time + LIFETIME_MS;
    const id = randomUUID();
    const change = { data: { tenantId }, before: null, after: { tenantId } };
    await this.#database.transact([
      ...(keepsEarlier ? [] : [END_OPEN]),
      {
        sql: "INSERT INTO operator_invitations (id, token_hash, tenant_id, created_at, expires_at) VALUES (?, ?, ?, ?, ?)",
        params: [id, hashOfToken(token), tenantId, time, expiresAt],
      },
      platformEntry(actor, { type: "operator.invited", subject: `operator-invitations/${id}`, ...change }, time),
    ]);
    return { token, expiresAt };
  }

  /** Whether a token is valid. */
  async isOpen(token: string): Promise<boolean> {
    if (!isOperatorToken(token)) return false;
    const sql = `SELECT 1 FROM operator_invitations WHERE ${OPEN}`;
    return (await this.#database.query(sql, [hashOfToken(token), this.#now()])).length > 0;
  }

  /** Makes a person an operator, and uses all invitations up. The same person may repeat this. Returns null if it is not valid. */
  async accept(token: string, { userId, email }: Person): Promise<NewOperator | null> {
    if (!isOperatorToken(token)) return null;
    const time = this.#now();
    const hash = hashOfToken(token);
    const actor = byUser(userId);
    const change = { data: {}, before: null, after: {} };
    const use = {
      sql: `UPDATE operator_invitations SET accepted_by = ?, accepted_email = ? WHERE ${OPEN}`,
      params: [userId, email, hash, time],
      expectChanges: 1,
    };
    const member =
      "INSERT OR IGNORE INTO memberships (user_id, tenant_id) SELECT ?, tenant_id FROM operator_invitations WHERE token_hash = ?";
    try {
      await this.#database.transact([
        use,
        { sql: member, params: [userId, hash] },
        { sql: "INSERT OR IGNORE INTO operators (user_id, email, created_at) VALUES (?, ?, ?)", params: [userId, email, time] },
        platformEntry(actor, { type: "operator.joined", subject: `operators/${userId}`, ...change }, time),
        END_OPEN,
      ]);
    } catch (error) {
      // The person may have accepted it already, and repeats the request because it failed behind this step, or its answer was lost.
      if (!isConditionFailure(error)) throw error;
    }
    const [accepted] = await this.#accepted("token_hash = ? AND accepted_by = ?", [hash, userId]);
    return accepted ?? null;
  }

  /** Whether somebody has accepted an invitation. */
  async haveOperators(): Promise<boolean> {
    return (await this.#database.query("SELECT 1 FROM operators LIMIT 1", [])).length > 0;
  }

  /** Lists the people whose tenants may not have them as owners yet. */
  accepted(): Promise<NewOperator[]> {
    return this.#accepted("accepted_email IS NOT NULL", []);
  }

  /** Notes that the registry of the tenant has the owner. */
  async finish({ invitationId }: NewOperator): Promise<void> {
    const sql = "UPDATE operator_invitations SET accepted_email = NULL WHERE id = ?";
    await this.#database.transact([{ sql, params: [invitationId] }]);
  }

  #accepted(condition: string, params: readonly string[]): Promise<NewOperator[]> {
    const columns = 'id AS "invitationId", tenant_id AS "tenantId", accepted_by AS "userId", accepted_email AS "email"';
    return this.#database.query<NewOperator>(`SELECT ${columns} FROM operator_invitations WHERE ${condition}`, params);
  }
}

/** Whether a token may be that of an operator. Those of the invitations to tenants contain a dot. */
function isOperatorToken(token: string): boolean {
  return !token.includes(".");
}

/** Returns the statement that removes the invitations to a purged tenant. */
export function deleteOperatorInvitations(tenantId: string): Statement {
  return { sql: "DELETE FROM operator_invitations WHERE tenant_id = ?", params: [tenantId] };
}
