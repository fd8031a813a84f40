import { type Applied, apply, type Cells, cellOf, currentVersion, UNTOUCHED, Values } from "./cells.ts";
import type { Deleted, Item, Json, Operation, Write } from "./history.ts";
import type { Model } from "./model.ts";
import { cellsOf, partsOf } from "./parts.ts";

/** Maximum length of a value, and maximum number of cells, in descriptions. */
const SHOWN_CHARACTERS = 60;
const SHOWN_CELLS = 20;

type Read = Exclude<Operation, WriteOperation>;

/**
 * Model of Concordance. Defines what the contract leaves open:
 *
 * - Deleting an entry increases the version. Deleting a missing entry succeeds and changes nothing.
 * - The current version of a missing entry is 0, whatever its tombstone has. So `cas: 0` means "must not exist", and a conflict
 *   reports 0.
 * - Operations of a batch apply in order, each on the result of the ones before it. A conflict reports the first that failed.
 * - Time is not part of the state: entries expire by an `expire` operation in the history.
 */
export function createStoreModel(operations: readonly Operation[]): Model<Cells, Operation> {
  const values = new Values(operations);
  return {
    partition: partsOf,
    initial: (part) => new Map(cellsOf(part).map((cell) => [cell, UNTOUCHED])),
    step: (cells, operation) =>
      isWrite(operation) ? afterWrite(cells, operation, values) : fitsRead(cells, operation, values) ? cells : undefined,
    key: (cells) => Array.from(cells.values(), ({ version, value }) => `${version}=${value ?? ""}`).join(),
    touches: (operation) => (operation.op === "list" ? null : isWrite(operation) ? writesOf(operation).map(cellOf) : [cellOf(operation)]),
    effect: (operation) => (isWrite(operation) ? JSON.stringify(writesOf(operation).map((write) => effectOf(write, values))) : ""),
    changesNothing: (operation) => !isWrite(operation) || reportsNoChange(operation),
    hopeless: (cells, operation) => (isWrite(operation) ? isWriteTooLate(cells, operation) : isReadTooLate(cells, operation, values)),
    namePart: describePart,
    describe: describeOperation,
    describeState: (cells) => describeCells(cells, values),
  };
}

function afterWrite(cells: Cells, operation: WriteOperation, values: Values): Cells | undefined {
  const applied = apply(cells, writesOf(operation), values);
  const reported = reportedResult(operation);
  if (reported && !isAsReported(applied, reported, writesOf(operation))) return undefined;
  return "conflict" in applied ? cells : applied.cells;
}

function isAsReported(applied: Applied, reported: ReportedResult, writes: readonly Write[]): boolean {
  if ("conflict" in reported) return "conflict" in applied && applied.conflict === reported.conflict;
  if ("conflict" in applied || reported.results.length !== writes.length) return false;
  return writes.every(({ op }, index) => {
    const [actual, claimed] = [applied.results[index], reported.results[index]];
    return actual !== undefined && claimed !== undefined && isResultAsReported(op, actual, claimed);
  });
}

function isResultAsReported(op: Write["op"], actual: Required<Deleted>, claimed: Partial<Deleted>): boolean {
  const isSameVersion = claimed.version === undefined || claimed.version === actual.version;
  const isSameDeletion = claimed.deleted === undefined || claimed.deleted === actual.deleted;
  switch (op) {
    case "check":
      return true;
    case "set":
      return isSameVersion;
    case "delete":
      return isSameDeletion && (isSameVersion || !actual.deleted);
  }
}

function fitsRead(cells: Cells, operation: Read, values: Values): boolean {
  const { result } = operation;
  if (result === "unknown") return true;
  if (operation.op === "list") return "items" in result && fitsList(cells, operation, result, values);
  const cell = cells.get(cellOf(operation)) ?? UNTOUCHED;
  if ("error" in result) return cell.value === null;
  return "value" in result && cell.version === result.version && cell.value === values.id(result.value);
}

/** Lists are ordered by the bytes of the keys. */
function fitsList(
  cells: Cells,
  { namespace, args }: Extract<Operation, { op: "list" }>,
  { items, more = false }: { items: readonly Item[]; more?: boolean },
  values: Values,
): boolean {
  const cellPrefix = cellOf({ namespace, key: args.prefix ?? "" });
  const all = [...cells].filter(([cell, { value }]) => value !== null && cell.startsWith(cellPrefix));
  all.sort(([a], [b]) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
  if (more ? items.length >= all.length : items.length !== all.length) return false;
  return items.every(({ key, version, value }, index) => {
    const [cell, held] = all[index] ?? [];
    return cell === cellOf({ namespace, key }) && held?.version === version && held.value === values.id(value);
  });
}

function reportsNoChange(operation: WriteOperation): boolean {
  const reported = reportedResult(operation);
  return (
    reported !== null &&
    ("conflict" in reported ||
      writesOf(operation).every(({ op }, at) => op === "check" || (op === "delete" && reported.results[at]?.deleted === false)))
  );
}

/** Versions only increase, so a reported version cannot fit a state beyond it. */
function isWriteTooLate(cells: Cells, operation: WriteOperation): boolean {
  const reported = reportedResult(operation);
  if (!reported) return false;
  const writes = writesOf(operation);
  const versions = new Map(writes.map((write) => [cellOf(write), cells.get(cellOf(write)) ?? UNTOUCHED]));
  if ("conflict" in reported) return reported.conflict > 0 && versions.values().every((cell) => cell.version > reported.conflict);
  return writes.some((write, index) => {
    const claimed = reported.results[index];
    if (write.op === "check" || claimed?.version === undefined || claimed.deleted === false) return false;
    if (write.op === "delete" && claimed.deleted === undefined) return false;
    return (versions.get(cellOf(write)) ?? UNTOUCHED).version >= claimed.version;
  });
}

function isReadTooLate(cells: Cells, operation: Read, values: Values): boolean {
  const { namespace, result } = operation;
  if (result === "unknown" || "error" in result) return false;
  const items = "items" in result ? result.items : [{ ...result, key: operation.key }];
  return items.some(({ key, version, value }) => {
    const cell = cells.get(cellOf({ namespace, key })) ?? UNTOUCHED;
    // A version never changes its value.
    return cell.version > version || (cell.version === version && cell.value !== values.id(value));
  });
}

function effectOf(write: Write, values: Values): unknown[] {
  return [write.op, cellOf(write), write.cas ?? null, write.op === "set" ? values.id(write.value) : null];
}

type WriteOperation = Exclude<Operation, { readonly op: "get" | "list" }>;

function isWrite(operation: Operation): operation is WriteOperation {
  return operation.op !== "get" && operation.op !== "list";
}

/** Converts a write operation to a batch. */
function writesOf(operation: WriteOperation): readonly Write[] {
  const { namespace, key } = operation;
  switch (operation.op) {
    case "set":
      return [{ ...operation.args, op: "set", namespace, key }];
    case "delete":
      return [{ ...operation.args, op: "delete", namespace, key }];
    case "expire":
      return [{ op: "delete", namespace, key }];
    case "batch":
      return operation.args.operations;
  }
}

/** Reported results of the writes of an operation, or the version of its conflict. */
type ReportedResult = { readonly results: readonly Partial<Deleted>[] } | { readonly conflict: number };

/** Returns null if the operation reported no results. */
function reportedResult(operation: WriteOperation): ReportedResult | null {
  const { op, result } = operation;
  if (result === "unknown") return null;
  if ("currentVersion" in result) return { conflict: result.currentVersion };
  if ("error" in result) return null;
  if ("results" in result) return result;
  return { results: [op === "expire" ? { deleted: true, version: result.version } : result] };
}

/** Describes a part of a history by its keys. */
function describePart(part: readonly Operation[]): string {
  const cells = cellsOf(part);
  const [first] = cells;
  if (first === undefined) return `The list of ${part[0]?.namespace ?? ""}`;
  return cells.length === 1
    ? describeCellName(first)
    : `${cells.length} keys that batches or lists join, ${describeCellName(first)} among them`;
}

/** Describes an operation and its result. */
function describeOperation(operation: Operation): string {
  return `${describeCall(operation)} → ${describeResult(operation.result)}`;
}

function describeCells(cells: Cells, values: Values): string {
  const lines = Array.from(cells, ([name, cell]) => {
    const { version, value } = cell;
    if (currentVersion(cell) > 0) return `${describeCellName(name)} = ${truncate(values.text(value ?? 0))}, version ${version}`;
    return `${describeCellName(name)} ${version === 0 ? "was never written" : `is deleted, version ${version}`}`;
  });
  return [...lines.slice(0, SHOWN_CELLS), ...(lines.length > SHOWN_CELLS ? [`${lines.length - SHOWN_CELLS} more`] : [])].join("; ");
}

function describeCall(operation: Operation): string {
  const { op, namespace, key } = operation;
  if (op === "batch") return `batch of ${operation.args.operations.map(describeWrite).join(", ")}`;
  if (op === "list") return `list ${namespace}${operation.args.prefix ? ` from ${operation.args.prefix}…` : ""}`;
  return op === "set" || op === "delete" ? describeWrite({ ...operation.args, op, namespace, key } as Write) : `${op} ${namespace}/${key}`;
}

function describeWrite(part: Write): string {
  const value = part.op === "set" ? ` = ${describeJson(part.value)}` : "";
  return `${part.op} ${part.namespace}/${part.key}${value}${part.cas === undefined ? "" : ` if version ${part.cas}`}`;
}

function describeResult(result: Operation["result"]): string {
  if (result === "unknown") return "unknown";
  if ("currentVersion" in result) return `conflict, current version ${result.currentVersion}`;
  if ("error" in result) return result.error;
  if ("value" in result) return `${describeJson(result.value)}, version ${result.version}`;
  return describeJson(result as unknown as Json);
}

function describeJson(value: Json): string {
  return truncate(JSON.stringify(value));
}

function truncate(text: string): string {
  return text.length <= SHOWN_CHARACTERS ? text : `${text.slice(0, SHOWN_CHARACTERS)}…`;
}

function describeCellName(cell: string): string {
  return cell.replace("\n", "/");
}
