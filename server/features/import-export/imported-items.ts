import type { Statement } from "../../core/storage/requests.ts";
import type { TransferRun } from "./transfer-services.ts";

/** The items that an import has begun to add, in this or an earlier attempt. Those count as imported, and not as existing. */
export class ImportedItems {
  readonly #run: TransferRun;
  readonly #earlier: ReadonlyMap<string, ReadonlySet<string>>;

  private constructor(run: TransferRun, earlier: ReadonlyMap<string, ReadonlySet<string>>) {
    this.#run = run;
    this.#earlier = earlier;
  }

  static async read(run: TransferRun): Promise<ImportedItems> {
    const { storage, tenantId, job } = run;
    const sql = "SELECT kind, key FROM imported_items WHERE import_id = ?";
    const rows = await storage.query<{ kind: string; key: string }>({ kind: "registry", tenantId }, sql, [job.id]);
    const byKind = Map.groupBy(rows, ({ kind }) => kind);
    return new ImportedItems(run, new Map([...byKind].map(([kind, own]) => [kind, new Set(own.map(({ key }) => key))])));
  }

  /** Returns the keys of the items that earlier attempts have begun. */
  earlier(kind: string): ReadonlySet<string> {
    return this.#earlier.get(kind) ?? new Set();
  }

  /** Records items before they are added. */
  async begin(kind: string, keys: readonly string[]): Promise<void> {
    const { storage, tenantId, job } = this.#run;
    const sql = "INSERT OR IGNORE INTO imported_items (import_id, kind, key) SELECT ?, ?, value FROM json_each(?)";
    await storage.transact({ kind: "registry", tenantId }, [{ sql, params: [job.id, kind, JSON.stringify(keys)] }]);
  }

  /** Returns the statement that forgets the items of this import, and of all that cannot run again. */
  forget(): Statement {
    // @reads jobs: an import can run again for as long as its job is stored.
    return {
      sql: "DELETE FROM imported_items WHERE import_id = ? OR (SELECT 1 FROM jobs WHERE id = import_id) IS NULL",
      params: [this.#run.job.id],
    };
  }
}
