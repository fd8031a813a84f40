import { type Cells, currentVersion } from "./cells.ts";
import { cellsOf } from "./parts.ts";
import type { Json, Operation, Write } from "./types.ts";
import type { Values } from "./values.ts";

/** Maximum length of a value, and maximum number of cells, in descriptions. */
const SHOWN_CHARACTERS = 60;
const SHOWN_CELLS = 20;

/** Describes a part of a history by its keys. */
export function describePart(part: readonly Operation[]): string {
  const cells = cellsOf(part);
  const [first] = cells;
  if (first === undefined) return `The list of ${part[0]?.namespace ?? ""}`;
  return cells.length === 1
    ? describeCellName(first)
    : `${cells.length} keys that batches or lists join, ${describeCellName(first)} among them`;
}

/** Describes an operation and its result. */
export function describeOperation(operation: Operation): string {
  return `${describeCall(operation)} → ${describeResult(operation.result)}`;
}

export function describeCells(cells: Cells, values: Values): string {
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
