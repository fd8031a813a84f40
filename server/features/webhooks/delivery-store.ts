import type { WebhookAttempt, WebhookDeliveryState } from "../../../generated/gateway/types.ts";
import { type Columns, fromRows, group, json } from "../../core/storage/columns.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { omitNull } from "../../core/util/objects.ts";
import type { EndpointResponse } from "./endpoint-client.ts";

/** Time for which deliveries are kept, in ms. The journal keeps its entries at least as long. */
export const KEPT_MS = 30 * 86_400_000;
/** Number of old deliveries that each new one removes. */
const REMOVED = 10;
/** Maximum number of attempts that are kept of a delivery. */
const KEPT_ATTEMPTS = 20;

/** Condition without which SQLite does not use the index by state. */
const BY_STATE = "AND state <> 'succeeded'";

/** The entry of a delivery. */
export interface DeliveredEntry {
  readonly sequence: number;
  readonly id: string;
  readonly type: string;
  readonly subject: string;
}

/** A stored delivery. Times are in Unix milliseconds. */
export interface StoredDelivery {
  /** Position in the order of creation. */
  readonly number: number;
  readonly id: string;
  readonly webhookId: string;
  readonly entry: DeliveredEntry;
  readonly state: WebhookDeliveryState;
  /** Number of failures that count towards the limit. */
  readonly failures: number;
  readonly attempts: readonly WebhookAttempt[];
  readonly nextAttemptAt: number | null;
  readonly createdAt: number;
}

const COLUMNS: Columns<StoredDelivery> = {
  number: "number",
  id: "id",
  webhookId: "webhook_id",
  entry: group({ sequence: "sequence", id: "entry_id", type: "type", subject: "subject" }),
  state: "state",
  failures: "failures",
  attempts: json("attempts"),
  nextAttemptAt: "next_attempt_at",
  createdAt: "created_at",
};

/** Reads the deliveries of a tenant. */
export class DeliveryStore {
  readonly #storage: Pick<Storage, "query">;

  constructor(storage: Pick<Storage, "query">) {
    this.#storage = storage;
  }

  async read(tenantId: string, webhookId: string, id: string): Promise<StoredDelivery | null> {
    const sql = "SELECT * FROM webhook_deliveries WHERE id = ? AND webhook_id = ?";
    const [delivery] = await this.#query(tenantId, sql, [id, webhookId]);
    return delivery ?? null;
  }

  /**
   * Lists deliveries of a webhook, newest first.
   *
   * @param state undefined for all states
   * @param before `number` of the last delivery of the previous page
   */
  list(
    tenantId: string,
    webhookId: string,
    state: WebhookDeliveryState | undefined,
    before: number,
    limit: number,
  ): Promise<StoredDelivery[]> {
    const [condition, params] = state === undefined ? ["", []] : [`AND state = ? ${state === "succeeded" ? "" : BY_STATE}`, [state]];
    const sql = `SELECT * FROM webhook_deliveries WHERE webhook_id = ? ${condition} AND number < ? ORDER BY number DESC LIMIT ?`;
    return this.#query(tenantId, sql, [webhookId, ...params, before, limit]);
  }

  async #query(tenantId: string, sql: string, params: SqlValue[]): Promise<StoredDelivery[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, params));
  }
}

/** Returns the statements that add a delivery, and remove some that are too old. */
export function addDelivery(webhookId: string, id: string, entry: DeliveredEntry, now: number): Statement[] {
  return [
    {
      sql: `INSERT INTO webhook_deliveries (id, webhook_id, sequence, entry_id, type, subject, state, created_at)
            SELECT ?, id, ?, ?, ?, ?, 'pending', ? FROM webhooks WHERE id = ?`,
      params: [id, entry.sequence, entry.id, entry.type, entry.subject, now, webhookId],
    },
    {
      sql: "DELETE FROM webhook_deliveries WHERE number IN (SELECT number FROM webhook_deliveries WHERE created_at < ? LIMIT ?)",
      params: [now - KEPT_MS, REMOVED],
    },
  ];
}

/**
 * Returns the statement that adds a delivery of the newest entry, which is sent by the caller and not by a job. If the gateway is killed before
 * that, it counts as failed.
 */
export function addDeliveryOfNewest(webhookId: string, id: string, now: number): Statement {
  return {
    sql: `INSERT INTO webhook_deliveries (id, webhook_id, sequence, entry_id, type, subject, state, created_at)
          SELECT ?, ?, sequence, id, type, subject, 'failed', ? FROM journal ORDER BY sequence DESC LIMIT 1`,
    params: [id, webhookId, now],
  };
}

const WITHOUT_OLDEST = `CASE WHEN json_array_length(attempts) < ${KEPT_ATTEMPTS} THEN attempts ELSE json_remove(attempts, '$[0]') END`;

/** Returns the statement that stores an attempt. */
export function storeAttempt(id: string, answer: EndpointResponse): Statement {
  const sql = `UPDATE webhook_deliveries SET attempts = json_set(${WITHOUT_OLDEST}, '$[#]', json(CAST(? AS TEXT))) WHERE id = ?`;
  return { sql, params: [JSON.stringify(toAttempt(answer)), id] };
}

/** State of a delivery after an attempt, or without one. */
export interface DeliveryOutcome {
  readonly state: WebhookDeliveryState;
  /** Null by default. */
  readonly nextAttemptAt?: number | null;
  /** Whether a failure counts towards the limit. */
  readonly isCounted?: boolean;
}

/** Returns the statement that stores the state of a delivery. One that the endpoint has accepted stays so: another attempt may end later. */
export function storeOutcome(id: string, { state, nextAttemptAt = null, isCounted = false }: DeliveryOutcome): Statement {
  return {
    sql: `UPDATE webhook_deliveries SET state = ?, next_attempt_at = ?, failures = failures + ?
          WHERE id = ? AND state <> 'succeeded'`,
    params: [state, nextAttemptAt, isCounted ? 1 : 0, id],
  };
}

/** Returns the statement that cancels the pending deliveries of a webhook. */
export function cancelDeliveries(webhookId: string): Statement {
  const sql = `UPDATE webhook_deliveries SET state = 'cancelled', next_attempt_at = NULL
    WHERE webhook_id = ? AND state = 'pending' ${BY_STATE}`;
  return { sql, params: [webhookId] };
}

function toAttempt({ at, durationMs, status, error, response }: EndpointResponse): WebhookAttempt {
  return {
    at: new Date(at).toISOString(),
    durationMs,
    ...omitNull({ status, error }),
    ...(response === "" ? {} : { response }),
  };
}
