import { CompactedError } from "#concordance-client";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { SerialQueue } from "../../core/util/serial-queue.ts";
import type { ChangeRecorder, ChangeSource, StoredChange } from "../settings/store-connection.ts";
import { type AuditedValue, changeEntry, recordedChange } from "./configuration-entries.ts";

export type ConfigurationRecorderOptions = Pick<ModuleContext, "storage" | "log">;

/** State of an entry after its latest recorded change. */
interface KnownState {
  readonly version: number;
  readonly after: AuditedValue;
}

/**
 * Records changes in the configuration store in the journals of tenants. The position in the store is part of the same transaction, so
 * that each change is recorded exactly once, also if it was made while the gateway was not running, or if several gateways try at once.
 */
export class ConfigurationRecorder implements ChangeRecorder {
  readonly #options: ConfigurationRecorderOptions;
  readonly #running = new SerialQueue();
  /** Tenants that wait for their turn. What changes until then is recorded with it. */
  readonly #waiting = new Set<string>();

  constructor(options: ConfigurationRecorderOptions) {
    this.#options = options;
  }

  record(source: ChangeSource): void {
    const { tenantId } = source;
    if (this.#waiting.has(tenantId)) return;
    this.#waiting.add(tenantId);
    this.#running
      .run(tenantId, () => {
        this.#waiting.delete(tenantId);
        return this.#catchUp(source);
      })
      .catch((error: unknown) => {
        // The next change, or the next start, continues at the same position.
        this.#options.log.warn({ tenantId, error }, "failed to record changes of the configuration in the journal");
      });
  }

  async #catchUp(source: ChangeSource): Promise<void> {
    const { tenantId } = source;
    const { clusterId, revision } = await source.position();
    let position = await this.#position(tenantId, clusterId, revision);
    while (position < revision) {
      const { entries, reached } = await this.#next(source, position);
      const move: Statement = {
        sql: "UPDATE journal_sources SET position = ? WHERE id = ? AND position = ?",
        params: [reached, clusterId, position],
        expectChanges: 1,
      };
      try {
        await this.#options.storage.transact({ kind: "registry", tenantId }, [move, ...entries]);
        position = reached;
      } catch (error) {
        if (!isConditionFailure(error)) throw error;
        // Another gateway was faster.
        position = await this.#position(tenantId, clusterId, revision);
      }
    }
  }

  /** Returns the revision up to which the journal has the changes of a store. */
  async #position(tenantId: string, clusterId: string, revision: number): Promise<number> {
    const registry = { kind: "registry", tenantId } as const;
    const { storage } = this.#options;
    const read = async () => {
      const [row] = await storage.query<{ position: number }>(registry, "SELECT position FROM journal_sources WHERE id = ?", [clusterId]);
      return row?.position;
    };
    const known = await read();
    if (known !== undefined) return known;
    // After the first store, another one is a restored backup, whose earlier changes are recorded already.
    const sql =
      "INSERT OR IGNORE INTO journal_sources SELECT ?, CASE WHEN EXISTS (SELECT 1 FROM journal_sources) THEN CAST(? AS BIGINT) ELSE 0 END";
    await storage.transact(registry, [{ sql, params: [clusterId, revision] }]);
    return (await read()) ?? 0;
  }

  /** Returns the entries of the next changes. If some were removed from the store before they were recorded, an entry says so. */
  async #next(source: ChangeSource, position: number): Promise<{ entries: Statement[]; reached: number }> {
    try {
      const { changes, revision } = await source.read(position);
      return { entries: await this.#entriesOf(source, changes), reached: revision };
    } catch (error) {
      if (!(error instanceof CompactedError)) throw error;
      const data = { afterRevision: position, untilRevision: error.compactedTo };
      const entry = eventEntry(BY_GATEWAY, { type: "configuration.skipped", subject: "configuration", data, before: null, after: null });
      return { entries: position === 0 ? [] : [entry], reached: error.compactedTo };
    }
  }

  async #entriesOf(source: ChangeSource, changes: readonly StoredChange[]): Promise<Statement[]> {
    const recorded = changes.flatMap((change) => recordedChange(source.namespace, change) ?? []);
    const states = await this.#statesOf(
      source.tenantId,
      recorded.map(({ subject }) => subject),
    );
    const entries: Statement[] = [];
    for (const each of recorded) {
      const { subject, change, after } = each;
      const known = states.get(subject);
      // After a gap in the store's changes, the state before the change is unknown.
      const before = known?.version === change.version - 1 ? known.after : undefined;
      entries.push(changeEntry(each, await source.actorOf(change), before));
      states.set(subject, { version: change.version, after });
    }
    return entries;
  }

  /** Returns the states after the latest recorded changes. The store itself does not keep earlier ones. */
  async #statesOf(tenantId: string, subjects: readonly string[]): Promise<Map<string, KnownState>> {
    const sql = `SELECT subject, CAST(data ->> 'version' AS BIGINT) AS version, change ->> 'after' AS after FROM journal WHERE sequence IN (
      SELECT DISTINCT (SELECT max(sequence) FROM journal WHERE subject = wanted.value) FROM json_each(?) AS wanted)`;
    const registry = { kind: "registry", tenantId } as const;
    const rows = await this.#options.storage.query<{ subject: string; version: number; after: string | null }>(registry, sql, [
      JSON.stringify(subjects),
    ]);
    const stateOf = (after: string | null) => (after === null ? null : (JSON.parse(after) as AuditedValue));
    return new Map(rows.map(({ subject, version, after }) => [subject, { version, after: stateOf(after) }]));
  }
}
