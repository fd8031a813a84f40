import { fileURLToPath } from "node:url";
import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { readText } from "../../packages/text-files/decode-text.ts";
import { parseJsonWithComments } from "../../packages/text-files/json-with-comments.ts";
import type { Trace } from "../trace/format.ts";
import { type Item, itemKey, KINDS, specItems } from "./items.ts";
import { exercisedItems, type Surface } from "./touches.ts";

const EXCEPTIONS_FILE = fileURLToPath(new URL("../coverage-exceptions.json", import.meta.url));

const TABLE_HEAD = `<!-- Written by \`npm run conformance:coverage\`. Do not edit. -->

# Coverage of the spec by traces

Each row names the first trace that exercises an item. The build fails for an item without a trace, unless
\`coverage-exceptions.json\` gives a reason. Limits, close codes and the gateway's messages, events and
endpoints are optional.
`;

/** An item of the spec with the traces that exercise it. */
export interface Covered extends Item {
  traces: string[];
  /** For an error code: the surfaces on which traces expect it. */
  surfaces: Surface[];
}

/** An item that no trace exercises, with the reason. */
export interface CoverageException {
  /** Kind and name as in the table. */
  kind: string;
  name: string;
  reason: string;
}

/** Lists the items of the spec with the traces that exercise each, in spec order. */
export function coverageOf(document: ProtocolDocument, traces: readonly Trace[]): Covered[] {
  const touched = traces.map((trace) => ({ id: trace.id, touches: exercisedItems(document, trace) }));
  return specItems(document).map((item) => {
    const touching = touched.filter(({ touches }) => touches.has(itemKey(item)));
    const surfaces = new Set(touching.flatMap(({ touches }) => [...(touches.get(itemKey(item)) ?? [])]));
    return { ...item, traces: touching.map(({ id }) => id).sort(), surfaces: [...surfaces].sort() };
  });
}

/** Reports items that no trace exercises, and invalid exceptions. */
export function gapsIn(covered: readonly Covered[], exceptions: readonly CoverageException[]): string[] {
  const names = ({ kind, name }: { kind: string; name: string }) => `${kind} ${name}`;
  const excused = new Set(exceptions.map(names));
  const byName = new Map(covered.map((item) => [names(item), item]));
  return [
    ...covered
      .filter((item) => item.isNeeded && item.traces.length === 0 && !excused.has(names(item)))
      .map((item) => `No trace exercises the ${names(item)}.`),
    ...exceptions.flatMap((exception) => {
      const item = byName.get(names(exception));
      if (item === undefined) return [`The spec has no ${names(exception)}: remove it from the exceptions.`];
      if (item.traces.length > 0) return [`The ${names(item)} is exercised by ${item.traces[0]}: remove it from the exceptions.`];
      return exception.reason.trim() === "" ? [`The exception for the ${names(item)} has no reason.`] : [];
    }),
  ];
}

/** Reads the items that no trace has to exercise, with the reasons. */
export async function readExceptions(): Promise<CoverageException[]> {
  return parseJsonWithComments(await readText(EXCEPTIONS_FILE), EXCEPTIONS_FILE) as CoverageException[];
}

/** Formats the coverage as Markdown, aligned for reading as plain text. */
export function coverageTable(covered: readonly Covered[], exceptions: readonly CoverageException[]): string {
  return `${TABLE_HEAD}\n${KINDS.map((kind) => {
    const items = covered.filter((item) => item.kind === kind);
    const touched = items.filter(({ traces }) => traces.length > 0).length;
    const reasons = new Map(exceptions.filter((one) => one.kind === kind).map(({ name, reason }) => [name, reason]));
    return [`## ${kindTitle(kind)}: ${touched} of ${items.length}`, "", ...tableRows(items, reasons)].join("\n");
  }).join("\n\n")}\n`;
}

/** Formats the counts only. */
export function coverageSummary(covered: readonly Covered[]): string {
  return KINDS.map((kind) => {
    const items = covered.filter((item) => item.kind === kind);
    return `${kindTitle(kind).padEnd(14)}${items.filter(({ traces }) => traces.length > 0).length} of ${items.length}`;
  }).join("\n");
}

function tableRows(items: readonly Covered[], reasons: ReadonlyMap<string, string>): string[] {
  const hasSurfaces = items.some(({ surfaces }) => surfaces.length > 0);
  const cells = [
    ["name", ...(hasSurfaces ? ["seen over"] : []), "traces", "for instance"],
    ...items.map(({ name, traces, surfaces }) => {
      const example = traces[0] ?? (reasons.has(name) ? `none: ${reasons.get(name)}` : "**none**");
      return [`\`${name}\``, ...(hasSurfaces ? [surfaces.join(", ")] : []), String(traces.length), example];
    }),
  ];
  const widths = (cells[0] ?? []).map((_, column) => Math.max(3, ...cells.map((row) => row[column]?.length ?? 0)));
  const lines = cells.map((row) => row.map((cell, column) => cell.padEnd(column === row.length - 1 ? 0 : (widths[column] ?? 0))));
  const rule = widths.map((width, column) => "-".repeat(column === widths.length - 1 ? 3 : width));
  const [head = [], ...rest] = lines;
  return [head, rule, ...rest].map((row) => `| ${row.join(" | ")} |`);
}

function kindTitle(kind: string): string {
  return `${kind.charAt(0).toUpperCase()}${kind.slice(1)}s`;
}
