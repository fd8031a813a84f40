import { randomUUID } from "node:crypto";
import { addJob } from "../../core/jobs/add-job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Person } from "../../core/request/membership.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { transactAsMember } from "../../identity/people/members/holdings.ts";
import { REVOCATION_JOB, type ServerSecrets } from "../../sessions/mcp/oauth-grant.ts";
import { secretOwner } from "./personal-credentials.ts";

type McpSecretsOptions = Pick<ModuleContext, "storage" | "secrets" | "now">;

/**
 * Secrets that members have for MCP servers. They are rows of `personal_credentials`, and so share its key rotation and the removal with
 * their member. Their names have a prefix with a colon, which no credential can have.
 */
export class McpSecrets<Value> implements ServerSecrets<Value> {
  readonly #options: McpSecretsOptions;
  readonly #prefix: string;

  constructor(options: McpSecretsOptions, prefix: `${string}:`) {
    this.#options = options;
    this.#prefix = prefix;
  }

  /** Lists the servers for which a person has a value. */
  async names({ tenantId, userId }: Person): Promise<string[]> {
    const sql = "SELECT name FROM personal_credentials WHERE user_id = ? ORDER BY name";
    const rows = await this.#options.storage.query<{ name: string }>({ kind: "registry", tenantId }, sql, [userId]);
    return rows.flatMap(({ name }) => (name.startsWith(this.#prefix) ? name.slice(this.#prefix.length) : []));
  }

  async read({ tenantId, userId }: Person, name: string): Promise<{ id: string; value: Value | null } | null> {
    const { storage } = this.#options;
    const sql = "SELECT id, value FROM personal_credentials WHERE user_id = ? AND name = ?";
    const [row] = await storage.query<{ id: string; value: string }>({ kind: "registry", tenantId }, sql, [userId, this.#prefix + name]);
    return row === undefined ? null : { id: row.id, value: await this.#open(tenantId, row) };
  }

  async readAll(tenantId: string, name: string): Promise<Value[]> {
    const { storage } = this.#options;
    // @reads members: the index begins with the member.
    const sql =
      "SELECT id, value FROM personal_credentials WHERE user_id IN (SELECT user_id FROM members) AND name = ? ORDER BY updated_at";
    const rows = await storage.query<{ id: string; value: string }>({ kind: "registry", tenantId }, sql, [this.#prefix + name]);
    const values: (Value | null)[] = await Promise.all(rows.map((row) => this.#open(tenantId, row)));
    return values.filter((value): value is Value => value !== null);
  }

  /** Returns the statements that take the grants from a member who is being removed, and add the jobs that revoke them. */
  async scheduleRevocation(person: Person): Promise<Statement[]> {
    const [userId, holder] = [person.userId, `removed:${randomUUID()}`];
    return (await this.names(person)).flatMap((name) => [
      { sql: "UPDATE personal_credentials SET user_id = ? WHERE user_id = ? AND name = ?", params: [holder, userId, this.#prefix + name] },
      ...addJob({ type: REVOCATION_JOB, input: { userId, holder, name }, priority: "high" }),
    ]);
  }

  async write({ tenantId, userId }: Person, name: string, value: Value, others: readonly Statement[]): Promise<void> {
    const sql = `INSERT INTO personal_credentials (id, value, updated_at, user_id, name) VALUES (?, ?, ?, ?, ?)
      ON CONFLICT (user_id, name) DO UPDATE SET id = excluded.id, value = excluded.value, updated_at = excluded.updated_at`;
    const params = [...(await this.#seal(tenantId, value)), userId, this.#prefix + name];
    await transactAsMember(this.#options.storage, tenantId, userId, [{ sql, params }, ...others]);
  }

  async replace(tenantId: string, id: string, value: Value): Promise<boolean> {
    const sql = "UPDATE personal_credentials SET id = ?, value = ?, updated_at = ? WHERE id = ?";
    const params = [...(await this.#seal(tenantId, value)), id];
    const [changes] = await this.#options.storage.transact({ kind: "registry", tenantId }, [{ sql, params }]);
    return changes === 1;
  }

  deletion(name: string, userId?: string): Statement {
    const key = this.#prefix + name;
    if (userId !== undefined) return { sql: "DELETE FROM personal_credentials WHERE user_id = ? AND name = ?", params: [userId, key] };
    // @reads members: the index begins with the member.
    return { sql: "DELETE FROM personal_credentials WHERE user_id IN (SELECT user_id FROM members) AND name = ?", params: [key] };
  }

  #open(tenantId: string, { id, value }: { id: string; value: string }): Promise<Value | null> {
    return this.#options.secrets.open(secretOwner(tenantId, id), value).then(
      (text) => JSON.parse(text) as Value,
      (error: unknown) => (error instanceof SealedSecretError ? null : Promise.reject(error)),
    );
  }

  async #seal(tenantId: string, value: Value): Promise<[id: string, sealed: string, updatedAt: number]> {
    const { secrets, now } = this.#options;
    const id = randomUUID();
    return [id, await secrets.seal(secretOwner(tenantId, id), JSON.stringify(value)), now()];
  }
}
