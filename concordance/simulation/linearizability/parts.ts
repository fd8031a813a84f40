import { cellOf } from "./cells.ts";
import type { Operation } from "./history.ts";
import { isUnknown } from "./model.ts";

/**
 * Splits a history by keys. Keys that share a batch stay together, and so do all keys of a namespace that was listed. Omits
 * operations without information: rejected ones, reads without a response, and local reads.
 */
export function partsOf(operations: readonly Operation[]): Operation[][] {
  const informative = operations.filter(isInformative);
  const listed = new Set(informative.filter(({ op }) => op === "list").map(({ namespace }) => namespace));
  const groups = new Groups();
  for (const operation of informative) {
    for (const write of touched(operation)) groups.join(cellOf(write), listed.has(write.namespace) ? write.namespace : cellOf(write));
    const [first, ...others] = touched(operation);
    for (const other of others) if (first) groups.join(cellOf(first), cellOf(other));
  }
  const parts = Map.groupBy(informative, (operation) => {
    const [first] = touched(operation);
    return groups.of(first ? cellOf(first) : operation.namespace);
  });
  return [...parts.values()];
}

/** Returns the distinct cells of a part in a fixed order. */
export function cellsOf(part: readonly Operation[]): string[] {
  return [...new Set(part.flatMap(touched).map(cellOf))].sort();
}

/** Returns the keys that an operation names. A list names none. */
function touched(operation: Operation): readonly { readonly namespace: string; readonly key: string }[] {
  if (operation.op === "list") return [];
  return operation.op === "batch" ? operation.args.operations : [operation];
}

function isInformative(operation: Operation): boolean {
  const { op, result } = operation;
  if (op === "get" || op === "list") {
    if (isUnknown(operation) || operation.args.consistency === "local") return false;
  }
  if (typeof result === "string" || !("error" in result)) return true;
  return op === "get" ? result.error === "NOT_FOUND" : result.error === "CAS_CONFLICT";
}

/** Disjoint sets of cells and listed namespaces that belong together (union-find). */
class Groups {
  readonly #parents = new Map<string, string>();

  of(name: string): string {
    let root = name;
    for (let parent = this.#parents.get(root); parent !== undefined; parent = this.#parents.get(root)) root = parent;
    // Shorten the path for later lookups.
    if (root !== name) this.#parents.set(name, root);
    return root;
  }

  join(one: string, other: string): void {
    const [a, b] = [this.of(one), this.of(other)];
    if (a !== b) this.#parents.set(a, b);
  }
}
