import { LIMITS } from "../../../generated/concordance/limits.ts";
import type { Change } from "../../../generated/concordance/types.ts";
import type { Entry, History } from "../load/history.ts";
import { entriesAfter } from "./check-log.ts";

/**
 * Returns the expiries done by the store as operations of the history. Each starts at the entry's `expiresAt`, from which on
 * no read returns the entry, and ends when a watcher first received it.
 *
 * @param log all changes
 * @param seen when a watcher first received each expiry, by namespace, key and version
 */
export function expiriesOf(history: History, log: readonly Change[], seen: ReadonlyMap<string, number>): Entry[] {
  const ends = new Map(history.operations.flatMap(expiresOf));
  const values = new Map<string, string>();
  const entries: Entry[] = [];
  for (const { op, namespace, key, version, value } of log) {
    if (op === "set") values.set(`${namespace} ${key}`, JSON.stringify(value));
    if (op !== "expire") continue;
    const expiresAt = ends.get(values.get(`${namespace} ${key}`) ?? "");
    if (expiresAt === undefined) throw new Error(`${namespace} ${key} expired in version ${version}, but has no expiry time.`);
    const start = history.momentOf(expiresAt);
    const end = Math.max(start, seen.get(expiryName({ namespace, key, version })) ?? history.now());
    entries.push({ process: history.newProcess(), op, namespace, key, args: {}, result: { version }, start, end });
  }
  return entries;
}

/** Returns the reads that began more than the tolerance after the `expiresAt` of a value, and returned it. */
export function checkExpiredReads(history: Pick<History, "operations" | "momentOf">): string[] {
  const ends = new Map(history.operations.flatMap(expiresOf));
  return history.operations.flatMap(({ op, namespace, key, result, start }) => {
    if (result === "unknown") return [];
    const found = "items" in result ? result.items : "value" in result ? [result] : [];
    return found.flatMap(({ value }) => {
      const expiresAt = ends.get(JSON.stringify(value));
      const late = expiresAt === undefined ? 0 : Math.round((Number(start) - history.momentOf(expiresAt)) / 1_000_000);
      return late > LIMITS.expiryTolerance ? [`A ${op} of ${namespace} ${key} returned an entry ${late} ms after its expiresAt.`] : [];
    });
  });
}

/** Returns whether an entry that results from the changes has yet to expire. */
export function awaitsExpiry(history: History, log: readonly Change[]): boolean {
  const ends = new Map(history.operations.flatMap(expiresOf));
  return [...entriesAfter(log).values()].some(({ value }) => ends.has(JSON.stringify(value)));
}

export function expiryName({ namespace, key, version }: Pick<Change, "namespace" | "key" | "version">): string {
  return `${namespace} ${key} ${version}`;
}

/** Returns the expiry times of an operation by written value. */
function expiresOf({ op, args }: Entry): [value: string, expiresAt: number][] {
  const writes = op === "batch" ? args.operations : op === "set" ? [args] : [];
  return writes.flatMap((write) => {
    const { value, expiresAt } = write as { readonly value?: unknown; readonly expiresAt?: number };
    return expiresAt === undefined ? [] : [[JSON.stringify(value), expiresAt] as [string, number]];
  });
}
