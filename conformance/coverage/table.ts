import type { CoverageException, Covered } from "./coverage.ts";
import { KINDS } from "./items.ts";

const TABLE_HEAD = `<!-- Written by \`npm run conformance:coverage\`. Do not edit. -->

# Coverage of the spec by traces

Each row names the first trace that exercises an item. The build fails for an item without a trace, unless
\`coverage-exceptions.json\` gives a reason. Limits and close codes are optional.
`;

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
