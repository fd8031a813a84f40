import type { Figure, Reference, RowResult } from "./result.ts";

/** Machine used for the measurement. */
export interface Machine {
  cpu: string;
  cores: number;
  memoryGiB: number;
  node: string;
}

/** Formats the results as a Markdown table. Pure. */
export function table({ cpu, cores, memoryGiB, node }: Machine, results: readonly RowResult[]): string {
  return [
    `${cores} cores of ${cpu}, ${memoryGiB} GiB, Node ${node}; load and server on the same machine, over loopback.`,
    "",
    "| row | what | measured | baseline | ratio (target) | beside | ratio (target) |",
    "| --- | --- | ---: | ---: | ---: | ---: | ---: |",
    ...results.flatMap(lines),
  ].join("\n");
}

/** Formats the lines of one row. Pure. */
export function lines({ row, figures }: RowResult): string[] {
  return figures.map((figure, index) => line(index === 0 ? row : "", figure));
}

function line(row: string, { name, value, unit, baseline, beside, target, note }: Figure): string {
  const amount = (count: number | null) => (count === null ? "–" : `${written(count)} ${unit}`);
  const cellsOf = (reference: Reference | undefined, label = "") =>
    reference === undefined ? ["", ""] : [label + amount(reference.value), ratioCell(value, reference)];
  const cells = [
    row,
    note === undefined ? name : `${name}; ${note}`,
    amount(value) + judged(value, target),
    ...cellsOf(baseline),
    ...cellsOf(beside, `${beside?.name}: `),
  ];
  return `| ${cells.join(" | ")} |`;
}

function ratioCell(value: number | null, { value: other, maxRatio }: Reference): string {
  if (value === null || !other) return "";
  const ratio = Number((value / other).toFixed(2));
  return `${written(ratio)} ×${judged(ratio, maxRatio === undefined ? undefined : { at: "most", value: maxRatio })}`;
}

/** Returns the suffix of a value that has a target. */
function judged(value: number | null, target: Figure["target"]): string {
  if (value === null || target === undefined) return "";
  const [sign, isMet] = target.at === "least" ? ["≥", value >= target.value] : ["≤", value <= target.value];
  return ` (${sign} ${written(target.value)}${isMet ? "" : ", **missed**"})`;
}

function written(value: number): string {
  return Number(value.toPrecision(3)).toLocaleString("en-US", { maximumFractionDigits: 2 });
}
