import type { CreditBalance, LedgerEntry, LedgerEntryKind } from "../../generated/gateway/types.ts";
import type { SqlValue } from "../core/storage/requests.ts";
import type { Storage } from "../core/storage/storage.ts";
import { csvCell } from "../core/util/escaping.ts";
import { fromMicros } from "./credits.ts";

/** Conditions that ledger entries have to meet. */
export interface LedgerFilter {
  readonly kind?: LedgerEntryKind;
  readonly sessionId?: string;
  readonly userId?: string;
  readonly from?: string;
  readonly to?: string;
}

interface Row {
  id: number;
  kind: LedgerEntryKind;
  amount: number;
  session_id: string | null;
  turn_id: string | null;
  user_id: string | null;
  note: string | null;
  created_at: number;
}

const EXPORT_PAGE = 1000;
const COLUMNS = ["id", "createdAt", "kind", "amount", "userId", "sessionId", "turnId", "note"] as const;

/** Reads the ledger of a tenant, including the turns that have just ended. */
export class LedgerReader {
  readonly #storage: Pick<Storage, "query" | "applyWal">;

  constructor(storage: Pick<Storage, "query" | "applyWal">) {
    this.#storage = storage;
  }

  async balance(tenantId: string): Promise<Omit<CreditBalance, "mayGrant">> {
    await this.#storage.applyWal({ tenantId });
    const sql = `SELECT coalesce((SELECT amount FROM credit_sums WHERE period = '' AND user_id = ''), 0) AS available,
      (SELECT coalesce(sum(amount), 0) FROM credit_holds WHERE amount > 0) AS reserved,
      EXISTS (SELECT 1 FROM credit_ledger WHERE kind = 'grant') AS charged`;
    const [row] = await this.#storage.query<{ available: number; reserved: number; charged: number }>(
      { kind: "registry", tenantId },
      sql,
      [],
    );
    const { available = 0, reserved = 0, charged = 0 } = row ?? {};
    return { available: fromMicros(available), reserved: fromMicros(reserved), charged: charged === 1 };
  }

  /**
   * Returns entries, the newest first.
   *
   * @param before number of the entry behind the first one to return
   */
  async newest(tenantId: string, filter: LedgerFilter, before: number, limit: number): Promise<LedgerEntry[]> {
    await this.#storage.applyWal({ tenantId });
    return this.#read(tenantId, filter, "id < ?", before, `ORDER BY id DESC LIMIT ${limit}`);
  }

  /** Yields the ledger as CSV (RFC 4180), oldest entry first. */
  async *exportCsv(tenantId: string, filter: LedgerFilter): AsyncGenerator<string> {
    await this.#storage.applyWal({ tenantId });
    yield `${COLUMNS.join(",")}\r\n`;
    for (let after = 0; ;) {
      const entries = await this.#read(tenantId, filter, "id > ?", after, `ORDER BY id LIMIT ${EXPORT_PAGE}`);
      const last = entries.at(-1);
      if (last === undefined) return;
      yield entries.map((entry) => `${COLUMNS.map((column) => ledgerCell(column, entry)).join(",")}\r\n`).join("");
      after = last.id;
    }
  }

  async #read(tenantId: string, filter: LedgerFilter, position: string, id: number, order: string): Promise<LedgerEntry[]> {
    const { kind, sessionId, userId, from, to } = filter;
    const conditions: [string, SqlValue | undefined][] = [
      [position, id],
      ["kind = ?", kind],
      ["session_id = ?", sessionId],
      ["user_id = ?", userId],
      ["created_at >= ?", from === undefined ? undefined : Date.parse(from)],
      ["created_at < ?", to === undefined ? undefined : Date.parse(to)],
    ];
    const used = conditions.flatMap(([sql, value]) => (value === undefined ? [] : [{ sql, value }]));
    const rows = await this.#storage.query<Row>(
      { kind: "registry", tenantId },
      `SELECT * FROM credit_ledger WHERE ${used.map(({ sql }) => sql).join(" AND ")} ${order}`,
      used.map(({ value }) => value),
    );
    return rows.map(toEntry);
  }
}

/** Amounts are numbers, so the sign of a negative one begins no formula. */
function ledgerCell(column: (typeof COLUMNS)[number], entry: LedgerEntry): string {
  const text = String(entry[column] ?? "");
  return column === "amount" ? text : csvCell(text);
}

function toEntry({ id, kind, amount, session_id, turn_id, user_id, note, created_at }: Row): LedgerEntry {
  return {
    id,
    kind,
    amount: fromMicros(amount),
    ...(session_id === null ? {} : { sessionId: session_id }),
    ...(turn_id === null ? {} : { turnId: turn_id }),
    ...(user_id === null ? {} : { userId: user_id }),
    ...(note === null || note === "" ? {} : { note }),
    createdAt: new Date(created_at).toISOString(),
  };
}
