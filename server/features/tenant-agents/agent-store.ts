import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgentDefinition } from "../../../generated/gateway/types.ts";
import { type Columns, fromRows, json, type Row } from "../../core/storage/columns.ts";
import { type Actor, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { omitUndefined } from "../../core/util/objects.ts";

/** A row of the table `agents`. */
export interface StoredAgent {
  readonly agentType: string;
  readonly definition: AgentDefinition;
  readonly revision: string;
  /** Unix milliseconds. */
  readonly updatedAt: number;
}

const COLUMNS: Columns<StoredAgent> = {
  agentType: "agent_type",
  definition: json("definition"),
  revision: "revision",
  updatedAt: "updated_at",
};

/** The table `agents`. A write fails with a condition failure if the agent is no longer `before`. */
export class AgentStore {
  readonly #storage: Pick<Storage, "query" | "transact">;

  constructor(storage: Pick<Storage, "query" | "transact">) {
    this.#storage = storage;
  }

  /** Lists the agents of a tenant, the one that was written last first. */
  async list(tenantId: string): Promise<StoredAgent[]> {
    const rows = await this.#storage.query<Row>({ kind: "registry", tenantId }, "SELECT * FROM agents", []);
    return fromRows(COLUMNS, rows).sort((left, right) => right.updatedAt - left.updatedAt);
  }

  /** Adds or replaces an agent. Adding also fails if the tenant has `tenantAgents`. */
  async put(tenantId: string, actor: Actor, before: StoredAgent | null, after: StoredAgent): Promise<void> {
    const { agentType, definition, revision, updatedAt } = after;
    const row = [JSON.stringify(definition), revision, updatedAt, agentType];
    const insert = `INSERT OR IGNORE INTO agents (definition, revision, updated_at, agent_type)
      SELECT ?, ?, ?, ? WHERE (SELECT count(*) FROM agents) < ?`;
    const update = "UPDATE agents SET definition = ?, revision = ?, updated_at = ? WHERE agent_type = ? AND revision = ?";
    const change = { before: before && auditedState(before), after: auditedState(after) };
    await this.#storage.transact({ kind: "registry", tenantId }, [
      { sql: before === null ? insert : update, params: [...row, before?.revision ?? LIMITS.tenantAgents], expectChanges: 1 },
      journalEntry(actor, { type: "agent.changed", subject: `agents/${agentType}`, data: { agentType }, ...change }),
    ]);
  }

  /** Deletes an agent with its MCP servers. */
  async delete(tenantId: string, actor: Actor, before: StoredAgent): Promise<void> {
    const { agentType, revision } = before;
    const subject = `agents/${agentType}`;
    await this.#storage.transact({ kind: "registry", tenantId }, [
      { sql: "DELETE FROM agents WHERE agent_type = ? AND revision = ?", params: [agentType, revision], expectChanges: 1 },
      journalEntry(actor, { type: "agent.deleted", subject, data: { agentType }, before: auditedState(before), after: null }),
      // @writes mcp_servers: a later agent of the same type must not inherit them.
      { sql: "DELETE FROM mcp_servers WHERE owner = ?", params: [subject] },
    ]);
  }
}

/** Omits arguments, variables and the path of the URL, which may be secret. */
function auditedState({ definition }: StoredAgent) {
  const { api, url, model, apiKey, secretHeaders, tools, programId, command, credentials } = definition;
  const origin = url === undefined ? undefined : new URL(url).origin;
  return omitUndefined({ api, origin, model, apiKey, secretHeaders, tools, programId, command, credentials, default: definition.default });
}
