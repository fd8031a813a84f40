import type { Change } from "./change.ts";
import type { Operation } from "./command.ts";

/** Result of one operation. */
export interface OperationResult {
  /** True if a delete removed an entry. */
  readonly deleted: boolean;
  /** The key's version after the operation: 0 if the key was never written, the tombstone's version if the entry is deleted. */
  readonly version: number;
  /** Null for a check, and for a delete without an entry. */
  readonly change: Change | null;
}

export interface Conflict {
  /** Index of the first operation whose `cas` did not match. */
  readonly operation: number;
  /** Version of the existing entry, or 0 if there is none. */
  readonly currentVersion: number;
}

export type BatchOutcome =
  | { readonly conflict: Conflict }
  | { readonly conflict: null; readonly results: readonly OperationResult[]; readonly changes: readonly Change[] };

/** Fields common to all changes of a batch. */
export interface BatchStamp {
  readonly revision: number;
  readonly updatedBy: string;
  readonly updatedAt: number;
  /** Interns a string, so that equal strings share memory. */
  readonly intern: (text: string) => string;
}

/** Fields of the last change of a key that the next one depends on. */
export type LastChange = Pick<Change, "op" | "namespace" | "key" | "version">;

/** Returns the last change of a key before the batch. */
export type LastOf = (namespace: string, key: string) => LastChange | undefined;

/** Computes the changes of a batch without applying them. Each operation sees the effect of the ones before it. */
export function evaluateBatch(operations: readonly Operation[], origin: BatchStamp, lastOf: LastOf): BatchOutcome {
  const results: OperationResult[] = [];
  const changes: Change[] = [];
  const overlay = operations.length > 1 ? new Map<string, Change>() : null;
  for (const operation of operations) {
    const { namespace, key, cas } = operation;
    const last = overlay?.get(entryId(operation)) ?? lastOf(namespace, key);
    const currentVersion = last?.op === "set" ? last.version : 0;
    if (cas !== undefined && cas !== currentVersion) return { conflict: { operation: results.length, currentVersion } };
    const change = resultingChange(operation, last, changes.length, origin);
    if (change !== null) {
      changes.push(change);
      overlay?.set(entryId(operation), change);
    }
    results.push({ deleted: change?.op === "delete", version: change?.version ?? last?.version ?? 0, change });
  }
  return { conflict: null, results, changes };
}

function resultingChange(operation: Operation, last: LastChange | undefined, position: number, origin: BatchStamp): Change | null {
  if (operation.op === "check" || (operation.op === "delete" && last?.op !== "set")) return null;
  const isSet = operation.op === "set";
  return {
    op: operation.op,
    namespace: last?.namespace ?? origin.intern(operation.namespace),
    key: last?.key ?? operation.key,
    value: isSet ? operation.value : null,
    version: (last?.version ?? 0) + 1,
    revision: origin.revision,
    position,
    updatedBy: origin.updatedBy,
    updatedAt: origin.updatedAt,
    expiresAt: isSet ? (operation.expiresAt ?? null) : null,
  };
}

/** Unique name of a key. The length prefix prevents collisions, whatever characters the parts contain. */
function entryId({ namespace, key }: Operation): string {
  return `${namespace.length} ${namespace}${key}`;
}
