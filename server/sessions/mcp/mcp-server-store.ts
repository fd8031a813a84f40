import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { McpServerConfig, TenantMcpServer, TenantMcpServerConfig } from "../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { type McpSummary, mcpSummary } from "../../agents/mcp/mcp-config.ts";
import type { EncryptedColumn } from "../../core/modules/module.ts";
import type { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { type Columns, fromRows, json, type Row } from "../../core/storage/columns.ts";
import { type Actor, BY_GATEWAY, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { memberBehind } from "../former-members.ts";

/** Owner of the servers that sessions choose by name. */
export const TENANT = { isTenant: true } as const;

/** A session, an agent of the catalogue with all of the tenant's sessions, or the tenant. */
export type McpOwner = { readonly sessionId: string } | { readonly agentType: string } | typeof TENANT;

/** An MCP server with its encrypted configuration. */
export interface SealedServer {
  readonly id: string;
  readonly name: string;
  /** With `ofTenant`, the row of a session only refers to the tenant's server of its name. Only the latter has the further fields. */
  readonly summary: McpSummary & Partial<Pick<TenantMcpServer, "credentials" | "oauth">>;
  readonly config: string;
  /** The member who has written the server last. Absent for a reference, and in the rows of earlier versions. */
  readonly addedBy?: string | undefined;
}

/** A server that a member has added. */
interface AddedServer extends Pick<SealedServer, "id" | "name"> {
  readonly owner: McpOwner;
}

/** The encrypted part of a server. */
type SealedConfig = Omit<TenantMcpServerConfig, "credentials">;

export const MCP_SECRETS: EncryptedColumn = { table: "mcp_servers", column: "config", path: "mcp-servers", names: "id" };

/** The column `summary` also has `addedBy`. */
type StoredSummary = SealedServer["summary"] & Pick<SealedServer, "addedBy">;

const COLUMNS: Columns<Omit<SealedServer, "addedBy"> & { summary: StoredSummary }> = {
  id: "id",
  name: "name",
  summary: json("summary"),
  config: "config",
};

/** The table `mcp_servers`. */
export class McpServerStore {
  readonly #storage: Pick<Storage, "query" | "transact">;
  readonly #secrets: SealedSecrets;

  constructor(storage: Pick<Storage, "query" | "transact">, secrets: SealedSecrets) {
    this.#storage = storage;
    this.#secrets = secrets;
  }

  /** Lists the servers of an owner by name. */
  async list(tenantId: string, owner: McpOwner): Promise<SealedServer[]> {
    const sql = "SELECT * FROM mcp_servers WHERE owner = ? ORDER BY name";
    const rows = fromRows(COLUMNS, await this.#storage.query<Row>({ kind: "registry", tenantId }, sql, [ownerPath(owner)]));
    return rows.map(({ summary: { addedBy, ...summary }, ...server }) => ({ ...server, summary, addedBy }));
  }

  /** Lists the servers that one of some users has written last. @param readsJournal whether to include rows that name no writer */
  async addedBy(tenantId: string, userIds: readonly string[], readsJournal = true): Promise<AddedServer[]> {
    type Listed = Record<"id" | "owner" | "name" | "summary", string>;
    const sql = "SELECT id, owner, name, summary FROM mcp_servers ORDER BY owner, name";
    const found: AddedServer[] = [];
    for (const { id, name, ...row } of await this.#storage.query<Listed>({ kind: "registry", tenantId }, sql, [])) {
      const [owner, { ofTenant, addedBy }] = [ownerAt(row.owner), JSON.parse(row.summary) as StoredSummary];
      const userId = addedBy ?? (readsJournal && !ofTenant ? await this.#writerInJournal(tenantId, owner, name) : undefined);
      if (userId !== undefined && userIds.includes(userId)) found.push({ id, name, owner });
    }
    return found;
  }

  async #writerInJournal(tenantId: string, owner: McpOwner, name: string): Promise<string | undefined> {
    // Earlier versions have recorded only in the journal who has added a server.
    const sql = `SELECT actor FROM journal WHERE subject = ? AND type = 'mcp_server.changed' AND data = ? AND actor <> ?
      ORDER BY sequence DESC LIMIT 1`;
    const params = [journalSubject(owner, name), JSON.stringify({ name }), BY_GATEWAY.actor];
    const [entry] = await this.#storage.query<{ actor: string }>({ kind: "registry", tenantId }, sql, params);
    return entry && memberBehind(this.#storage, tenantId, entry.actor);
  }

  /** Returns the names of the tenant's servers that a session has chosen. */
  async chosenBy(tenantId: string, sessionId: string): Promise<string[]> {
    return (await this.list(tenantId, { sessionId })).filter(({ summary }) => summary.ofTenant).map(({ name }) => name);
  }

  /** Encrypts a valid configuration, for `putServer`. */
  async seal(tenantId: string, name: string, { type, command, args, env, url, headers, oauth }: SealedConfig): Promise<SealedServer> {
    const id = randomUUID();
    const text = JSON.stringify({ type, command, args, env, url, headers, oauth });
    const config = await this.#secrets.seal({ tenantId, name: `${MCP_SECRETS.path}/${id}` }, text);
    return { id, name, summary: mcpSummary(JSON.parse(text) as McpServerConfig), config };
  }

  /** Returns the row by which a session refers to a server of the tenant, for `putServer`. */
  async refer(tenantId: string, name: string): Promise<SealedServer> {
    const sealed = await this.seal(tenantId, name, {});
    return { ...sealed, summary: { type: sealed.summary.type, secretNames: [], ofTenant: true } };
  }

  /** @param rejection thrown if a condition of the statements is not met */
  async change(tenantId: string, statements: Statement[], rejection: Error): Promise<void> {
    try {
      await this.#storage.transact({ kind: "registry", tenantId }, statements);
    } catch (error) {
      throw isConditionFailure(error) ? rejection : error;
    }
  }

  /** @throws SealedSecretError */
  async open(tenantId: string, { id, config }: SealedServer): Promise<SealedConfig> {
    return JSON.parse(await this.#secrets.open({ tenantId, name: `${MCP_SECRETS.path}/${id}` }, config)) as SealedConfig;
  }
}

/** Returns the names of all of a tenant's servers, with their owners: `sessions/ID`, `agents/TYPE` or `mcp-servers`. */
export function readServerNames(storage: Pick<Storage, "query">, tenantId: string) {
  const sql = `SELECT owner, min(session_id) AS "sessionId", string_agg(name, ', ' ORDER BY name) AS names
    FROM mcp_servers GROUP BY owner ORDER BY owner`;
  return storage.query<{ owner: string; sessionId: string | null; names: string }>({ kind: "registry", tenantId }, sql, []);
}

/** Returns the statements that add or replace a server. They fail if the owner would have more than `mcpServers`. */
export function putServer(actor: Actor, owner: McpOwner, { id, name, summary, config, addedBy }: SealedServer): Statement[] {
  const [path, subject] = [ownerPath(owner), journalSubject(owner, name)];
  const sql = `INSERT INTO mcp_servers (id, owner, session_id, name, summary, config)
    SELECT ?, ?, ?, ?, ?, ? WHERE (SELECT count(*) FROM mcp_servers WHERE owner = ? AND name <> ?) < ?
    ON CONFLICT (owner, name) DO UPDATE SET id = excluded.id, summary = excluded.summary, config = excluded.config`;
  const row = [id, path, "sessionId" in owner ? owner.sessionId : null, name, JSON.stringify({ ...summary, addedBy }), config];
  return [
    { sql, params: [...row, path, name, LIMITS.mcpServers], expectChanges: 1 },
    journalEntry(actor, {
      type: "mcp_server.changed",
      subject,
      data: { name },
      after: summary.ofTenant ? { name, ofTenant: true } : { name, ...summary },
    }),
  ];
}

/** Returns a statement for before `putServer` that fails unless the server's row has an ID, or with null unless it does not exist. */
export function expectVersion(owner: McpOwner, name: string, id: string | null): Statement {
  return id === null
    ? { sql: "DELETE FROM mcp_servers WHERE owner = ? AND name = ?", params: [ownerPath(owner), name], expectChanges: 0 }
    : { sql: "DELETE FROM mcp_servers WHERE id = ?", params: [id], expectChanges: 1 };
}

/** Returns the statements that remove a server. They fail if it does not exist, or if its row has another `id`. */
export function deleteServer(actor: Actor, owner: McpOwner, name: string, id?: string): [deletion: Statement, entry: Statement] {
  const subject = journalSubject(owner, name);
  const byName = { sql: "DELETE FROM mcp_servers WHERE owner = ? AND name = ?", params: [ownerPath(owner), name], expectChanges: 1 };
  return [
    id === undefined ? byName : expectVersion(owner, name, id),
    journalEntry(actor, { type: "mcp_server.deleted", subject, data: { name }, before: { name }, after: null }),
  ];
}

function journalSubject(owner: McpOwner, name: string): string {
  return "isTenant" in owner ? `${ownerPath(owner)}/${name}` : ownerPath(owner);
}

function ownerAt(path: string): McpOwner {
  if (path === ownerPath(TENANT)) return TENANT;
  const id = path.slice(path.indexOf("/") + 1);
  return path.startsWith("sessions/") ? { sessionId: id } : { agentType: id };
}

function ownerPath(owner: McpOwner): string {
  if ("isTenant" in owner) return "mcp-servers";
  return "sessionId" in owner ? `sessions/${owner.sessionId}` : `agents/${owner.agentType}`;
}
