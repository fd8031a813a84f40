import { type Figure, isMet, type RowResult, ratioOf } from "./result.ts";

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
    "| row | what | measured | beside | ratio | to reach | |",
    "| --- | --- | ---: | ---: | ---: | ---: | --- |",
    ...results.flatMap(lines),
  ].join("\n");
}

/** Formats the lines of one row. Pure. */
export function lines({ row, figures }: RowResult): string[] {
  return figures.map((figure, index) => line(index === 0 ? row : "", figure));
}

function line(row: string, figure: Figure): string {
  const { name, value, unit, beside, target, note = "" } = figure;
  const met = isMet(figure);
  const wanted = target === undefined ? "" : `${target.at === "least" ? "≥" : "≤"} ${written(target.value)} ${beside ? "×" : unit}`;
  const verdict = met === undefined ? note : `${met ? "reached" : "**short**"}${note === "" ? "" : `; ${note}`}`;
  const amount = (count: number | null) => (count === null ? "–" : `${written(count)} ${unit}`);
  const other = beside === undefined ? "" : `${beside.name}: ${amount(beside.value)}`;
  const ratio = ratioOf(figure);
  return `| ${[row, name, amount(value), other, ratio === null ? "" : `${written(ratio)} ×`, wanted, verdict].join(" | ")} |`;
}

function written(value: number): string {
  return Number(value.toPrecision(3)).toLocaleString("en-US", { maximumFractionDigits: 2 });
}
