import type { ModuleContext } from "../../core/modules/module.ts";
import { DAY_MS } from "../../core/util/durations.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { RETENTION_DAYS, readSetting } from "../settings/values/known-settings.ts";

export interface RetentionOptions extends Pick<ModuleContext, "storage" | "logger" | "now" | "modules"> {
  store: Pick<ConfigStore, "tenant" | "mayHaveEntries">;
}

/** Number of entries that one transaction removes, so that other changes need not wait. */
const STEP = 1000;
/**
 * Removes the oldest entries up to the first that is to stay. Examines no others, as there may be millions. The newest always stays, and so
 * does each that a reader has not read.
 */
// @reads journal_readers: the deletion itself must stop at the slowest reader.
const REMOVE_OLDEST = `
  DELETE FROM journal WHERE sequence < (
    SELECT min((SELECT max(sequence) FROM journal), coalesce(min(sequence) FILTER (WHERE time >= ?), max(sequence) + 1))
    FROM (SELECT sequence, time FROM journal ORDER BY sequence LIMIT ${STEP}) AS oldest)
  AND sequence <= (SELECT coalesce(min(coalesce(sequence, 0)), ${Number.MAX_SAFE_INTEGER})
    FROM json_each(?) LEFT JOIN journal_readers ON name = value)`;

/** Removes old entries from journals. */
export class Retention {
  readonly #options: RetentionOptions;

  constructor(options: RetentionOptions) {
    this.#options = options;
  }

  /** Removes the old entries of tenants. Logs failures. */
  async sweepAll(tenantIds: readonly string[]): Promise<void> {
    const { logger } = this.#options;
    for (const tenantId of tenantIds) {
      await this.sweep(tenantId).catch((error: unknown) => logger.warn({ tenantId, error }, "removing old entries of the journal failed"));
    }
  }

  /**
   * Removes the old entries of a tenant.
   *
   * @throws GatewayError CONFIG_UNAVAILABLE if the retention time cannot be read. Nothing is removed then.
   */
  async sweep(tenantId: string): Promise<void> {
    const { storage, now, modules } = this.#options;
    const readerNames = modules.flatMap(({ readers = [] }) => readers.map(({ name }) => name));
    const registry = { kind: "registry", tenantId } as const;
    const [oldest] = await storage.query<{ time: number }>(registry, "SELECT time FROM journal ORDER BY sequence LIMIT 1", []);
    // Reading the setting may start the configuration store, so do it only if there is an entry that could be old enough.
    if (oldest === undefined || oldest.time >= now() - RETENTION_DAYS.min * DAY_MS) return;
    const until = now() - (await this.#days(tenantId)) * DAY_MS;
    for (let removed = STEP; removed === STEP;) {
      [removed = 0] = await storage.transact(registry, [{ sql: REMOVE_OLDEST, params: [until, JSON.stringify(readerNames)] }]);
    }
  }

  async #days(tenantId: string): Promise<number> {
    const { store } = this.#options;
    if (!(await store.mayHaveEntries())) return RETENTION_DAYS.byDefault;
    return readSetting(await store.tenant(tenantId), tenantId, RETENTION_DAYS);
  }
}
