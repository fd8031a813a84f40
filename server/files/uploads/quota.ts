import type { FileUsage } from "../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { isPresent } from "./file-rows.ts";

/**
 * Limits the total size of the files, imported sessions and room history of each tenant. The usage of files and sessions changes in the
 * transactions of their rows, so that no kill can make it wrong.
 */
export class Quota {
  readonly #storage: Storage;
  readonly #now: () => number;
  readonly #limitOf: (tenantId: string) => Promise<number>;

  /**
   * @param now returns Unix milliseconds
   * @param limitOf returns the quota of a tenant in bytes
   */
  constructor(storage: Storage, now: () => number, limitOf: (tenantId: string) => Promise<number>) {
    this.#storage = storage;
    this.#now = now;
    this.#limitOf = limitOf;
  }

  async usage(tenantId: string): Promise<Required<FileUsage>> {
    const { sql, params } = usageQuery(this.#now());
    const [[used], quotaBytes] = await Promise.all([
      this.#storage.query<Omit<Required<FileUsage>, "quotaBytes">>({ kind: "registry", tenantId }, sql, params),
      this.#limitOf(tenantId),
    ]);
    return {
      quotaBytes,
      totalBytes: 0,
      usedBytes: 0,
      deletedBytes: 0,
      reservedBytes: 0,
      importedSessionBytes: 0,
      roomHistoryBytes: 0,
      files: 0,
      ...used,
    };
  }

  /**
   * Checks that further bytes fit into the quota, before work is spent on them. Returns the function that records them: it runs statements
   * in a transaction that checks again.
   *
   * @param subject what has the bytes, for the error
   * @throws GatewayError QUOTA_EXCEEDED, also from the returned function
   */
  async admit(tenantId: string, bytes: number, subject = "upload"): Promise<(statements: readonly Statement[]) => Promise<void>> {
    const quotaBytes = await this.#check(tenantId, bytes, subject);
    return async (statements) => {
      const { sql, params } = usageQuery(this.#now());
      // Changes a row only if the quota would be exceeded, which rolls the transaction back. It has no other effect.
      const guard: Statement = {
        sql: `INSERT INTO objects (hash, size) SELECT '', 0 FROM (${sql}) AS used WHERE "totalBytes" + ? > ?`,
        params: [...params, bytes, quotaBytes],
        expectChanges: 0,
      };
      try {
        await this.#storage.transact({ kind: "registry", tenantId }, [guard, ...statements]);
      } catch (error) {
        if (isConditionFailure(error)) await this.#check(tenantId, bytes, subject);
        throw error;
      }
    };
  }

  /** Records the size of the history of rooms, by the IDs of their logs. */
  async countLogs(tenantId: string, sizes: ReadonlyMap<string, number>): Promise<void> {
    const statements = [...sizes].flatMap(([logId, bytes]) => [
      { sql: "DELETE FROM quota_items WHERE kind = 'room' AND id = ?", params: [logId] },
      ...(bytes > 0 ? [countItem("room", logId, bytes)] : []),
    ]);
    await this.#storage.transact({ kind: "registry", tenantId }, statements);
  }

  /** Returns the IDs of the logs of rooms that have a recorded size. */
  async countedLogs(tenantId: string): Promise<string[]> {
    const sql = "SELECT id FROM quota_items WHERE kind = 'room'";
    return (await this.#storage.query<{ id: string }>({ kind: "registry", tenantId }, sql, [])).map(({ id }) => id);
  }

  /** Returns the quota if further bytes fit into it. */
  async #check(tenantId: string, bytes: number, subject: string): Promise<number> {
    const usage = await this.usage(tenantId);
    if (usage.totalBytes + bytes > usage.quotaBytes) throw quotaExceeded(subject, bytes, usage);
    return usage.quotaBytes;
  }
}

/** Returns the statement that counts an item against the quota. A session counts until its row is deleted. */
export function countItem(kind: "session" | "room", id: string, bytes: number): Statement {
  return { sql: "INSERT INTO quota_items (kind, id, bytes) VALUES (?, ?, ?)", params: [kind, id, bytes] };
}

function usageQuery(now: number): { sql: string; params: SqlValue[] } {
  const [present, ...params] = isPresent(now);
  return {
    sql: `SELECT stored + "reservedBytes" AS "usedBytes", "deletedBytes", "reservedBytes", files,
      stored + "reservedBytes" + (SELECT session_bytes + room_bytes FROM file_totals) AS "totalBytes",
      coalesce((SELECT session_bytes FROM file_totals), 0) AS "importedSessionBytes",
      coalesce((SELECT room_bytes FROM file_totals), 0) AS "roomHistoryBytes" FROM
      (SELECT (SELECT bytes FROM file_totals) + coalesce(sum(size), 0) AS stored,
        coalesce(sum(size) FILTER (WHERE deleted_at IS NOT NULL), 0) AS "deletedBytes",
        (SELECT files FROM file_totals) + count(*) - count(deleted_at) AS files
        FROM files INDEXED BY files_temporary WHERE is_counted = 1 AND coalesce(deleted_at, expires_at) IS NOT NULL AND ${present}) AS kept,
      (SELECT coalesce(sum(size), 0) AS "reservedBytes" FROM uploads WHERE is_finished = 0 AND expires_at > ?) AS reserved`,
    params: [...params, now],
  };
}

/** @param subject what does not fit, such as "upload" */
export function quotaExceeded(
  subject: string,
  bytes: number,
  { quotaBytes, totalBytes }: Pick<Required<FileUsage>, "quotaBytes" | "totalBytes">,
): GatewayError {
  return new GatewayError(
    "QUOTA_EXCEEDED",
    `The ${subject} has ${bytes} bytes, but only ${Math.max(0, quotaBytes - totalBytes)} of the tenant's ${quotaBytes} bytes are free. ` +
      "Delete files permanently, delete imported sessions or rooms, or raise the setting files.quotaBytes.",
  );
}
