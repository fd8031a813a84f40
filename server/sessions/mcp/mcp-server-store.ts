import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { McpServerConfig } from "../../../generated/gateway/types.ts";
import { type McpSummary, summaryOf } from "../../agents/mcp/mcp-config.ts";
import type { EncryptedColumn } from "../../core/modules/module.ts";
import type { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { type Columns, fromRows, json, type Row } from "../../core/storage/columns.ts";
import { journalEntry, type Origin } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";

/** A session, or an agent of the catalogue with all of the tenant's sessions. */
export type McpOwner = { readonly sessionId: string } | { readonly agentType: string };

/** An MCP server with its encrypted configuration. */
export interface SealedServer {
  readonly id: string;
  readonly name: string;
  readonly summary: McpSummary;
  readonly config: string;
}

export const MCP_SECRETS: EncryptedColumn = { table: "mcp_servers", column: "config", path: "mcp-servers", names: "id" };

const COLUMNS: Columns<SealedServer> = { id: "id", name: "name", summary: json("summary"), config: "config" };

/** The table `mcp_servers`. */
export class McpServerStore {
  readonly #storage: Pick<Storage, "query">;
  readonly #secrets: SealedSecrets;

  constructor(storage: Pick<Storage, "query">, secrets: SealedSecrets) {
    this.#storage = storage;
    this.#secrets = secrets;
  }

  /** Lists the servers of an owner by name. */
  async list(tenantId: string, owner: McpOwner): Promise<SealedServer[]> {
    const sql = "SELECT * FROM mcp_servers WHERE owner = ? ORDER BY name";
    return fromRows(COLUMNS, await this.#storage.query<Row>({ kind: "registry", tenantId }, sql, [pathOf(owner)]));
  }

  /** Encrypts a valid configuration, for `putServer`. */
  async seal(tenantId: string, name: string, { type, command, args, env, url, headers }: McpServerConfig): Promise<SealedServer> {
    const id = randomUUID();
    const text = JSON.stringify({ type, command, args, env, url, headers });
    const config = await this.#secrets.seal({ tenantId, name: `${MCP_SECRETS.path}/${id}` }, text);
    return { id, name, summary: summaryOf(JSON.parse(text) as McpServerConfig), config };
  }

  /** @throws SealedSecretError */
  async open(tenantId: string, { id, config }: SealedServer): Promise<McpServerConfig> {
    return JSON.parse(await this.#secrets.open({ tenantId, name: `${MCP_SECRETS.path}/${id}` }, config)) as McpServerConfig;
  }
}

/** Returns the names of all of a tenant's servers, with their owners: `sessions/ID` or `agents/TYPE`. */
export function readServerNames(storage: Pick<Storage, "query">, tenantId: string) {
  const sql = "SELECT owner, session_id AS sessionId, group_concat(name, ', ' ORDER BY name) AS names FROM mcp_servers GROUP BY owner";
  return storage.query<{ owner: string; sessionId: string | null; names: string }>({ kind: "registry", tenantId }, sql, []);
}

/** Returns the statements that add or replace a server. They fail if the owner would have more than `mcpServers`. */
export function putServer(origin: Origin, owner: McpOwner, { id, name, summary, config }: SealedServer): Statement[] {
  const subject = pathOf(owner);
  const sql = `INSERT OR REPLACE INTO mcp_servers (id, owner, session_id, name, summary, config)
    SELECT ?, ?, ?, ?, ?, ? WHERE (SELECT count(*) FROM mcp_servers WHERE owner = ? AND name <> ?) < ?`;
  const row = [id, subject, "sessionId" in owner ? owner.sessionId : null, name, JSON.stringify(summary), config];
  return [
    { sql, params: [...row, subject, name, LIMITS.mcpServers], expectChanges: 1 },
    journalEntry(origin, { type: "mcp_server.changed", subject, data: { name }, after: { name, ...summary } }),
  ];
}

/** Returns the statements that remove a server. They fail if it does not exist. */
export function deleteServer(origin: Origin, owner: McpOwner, name: string): Statement[] {
  const subject = pathOf(owner);
  return [
    { sql: "DELETE FROM mcp_servers WHERE owner = ? AND name = ?", params: [subject, name], expectChanges: 1 },
    journalEntry(origin, { type: "mcp_server.deleted", subject, data: { name }, before: { name }, after: null }),
  ];
}

function pathOf(owner: McpOwner): string {
  return "sessionId" in owner ? `sessions/${owner.sessionId}` : `agents/${owner.agentType}`;
}
