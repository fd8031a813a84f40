import type { Budget, TenantBudget } from "../../generated/gateway/types.ts";
import { type Actor, journalEntry } from "../core/storage/journal-entry.ts";
import type { Storage } from "../core/storage/storage.ts";
import { priceProblem } from "./check-budget.ts";

/** The budget of a tenant with the version that its ETag is made of. */
export interface StoredBudget {
  readonly budget: Budget;
  readonly version: number;
}

const NONE: StoredBudget = { budget: {}, version: 0 };

/** Reads and writes budgets. Keeps those of active tenants in memory, because every turn needs them. */
export class BudgetStore {
  readonly #storage: Pick<Storage, "query" | "transact">;
  readonly #known = new Map<string, Promise<StoredBudget>>();

  constructor(storage: Pick<Storage, "query" | "transact">) {
    this.#storage = storage;
  }

  read(tenantId: string): Promise<StoredBudget> {
    let known = this.#known.get(tenantId);
    if (known === undefined) {
      known = this.#load(tenantId);
      this.#known.set(tenantId, known);
      known.catch(() => this.#known.delete(tenantId));
    }
    return known;
  }

  /** Reads the budget of a tenant again with its next use. */
  forget(tenantId: string): void {
    this.#known.delete(tenantId);
  }

  /** Replaces a budget. Calls for the same tenant must not overlap. */
  async write(tenantId: string, given: Budget, actor: Actor): Promise<StoredBudget> {
    const budget = normalized(given);
    const before = await this.read(tenantId);
    const after = { budget, version: before.version + 1 };
    await this.#storage.transact({ kind: "registry", tenantId }, [
      { sql: "DELETE FROM budget", params: [] },
      { sql: "INSERT INTO budget (document, version) VALUES (?, ?)", params: [JSON.stringify(budget), after.version] },
      journalEntry(actor, {
        type: "budget.changed",
        subject: "billing/budget",
        data: {},
        before: { ...before.budget },
        after: { ...budget },
      }),
    ]);
    this.#known.set(tenantId, Promise.resolve(after));
    return after;
  }

  async #load(tenantId: string): Promise<StoredBudget> {
    const sql = "SELECT document, version FROM budget";
    const [row] = await this.#storage.query<{ document: string; version: number }>({ kind: "registry", tenantId }, sql, []);
    return row === undefined ? NONE : { budget: normalized(JSON.parse(row.document) as Budget), version: row.version };
  }
}

/** Omits what is derived, which clients send back, and invalid prices, which version 0.2.0 stores as it does any unknown field. */
function normalized({ uncoveredAgents: _derived, prices, ...budget }: TenantBudget): Budget {
  const valid = Object.entries(prices ?? {}).filter(([, price]) => priceProblem(price) === null);
  return valid.length === 0 ? budget : { ...budget, prices: Object.fromEntries(valid) };
}
