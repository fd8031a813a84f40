import type { Figure, Reference, RowResult } from "./result.ts";

/** Machine used for the measurement. */
export interface Machine {
  cpu: string;
  cores: number;
  memoryGiB: number;
  node: string;
}

/** Formats the results as the Markdown table of docs/reference/benchmarks.md. Pure. */
export function table({ cpu, cores, memoryGiB, node }: Machine, results: readonly RowResult[]): string {
  return [
    `${cores} cores of ${cpu}, ${memoryGiB} GiB, Node ${node}.`,
    "",
    "| row | what | Diminuendo | instead, and the ratio to it |",
    "| --- | --- | ---: | --- |",
    ...results.flatMap(lines),
  ].join("\n");
}

/** Replaces the text below the heading "Results" of a page. Pure. @throws Error if the page lacks that section */
export function withResults(page: string, text: string): string {
  const section = /(?<=^## Results\n\n).*?(?=\n\n## )/ms;
  if (!section.test(page)) throw new Error('The page has no section "Results".');
  return page.replace(section, () => text);
}

/** Formats the lines of one row. Pure. */
export function lines({ row, figures }: RowResult): string[] {
  return figures.map(({ name, value, unit, beside = [], target, note }, index) =>
    line(
      index === 0 ? row : "",
      note === undefined ? name : `${name}; ${note}`,
      amount(value, unit) + judged(value, target),
      beside
        .flatMap((other) => (other.value === null ? [] : `${other.name} ${amount(other.value, unit)}: ${ratio(value, other)}`))
        .join("; "),
    ),
  );
}

/** Formats the figures that the baseline also has as a Markdown table. Pure. */
export function baselineTable(results: readonly RowResult[]): string {
  return [
    "| row | what | this checkout | baseline | ratio |",
    "| --- | --- | ---: | ---: | ---: |",
    ...results.flatMap(({ row, figures }) =>
      figures.flatMap(({ name, value, unit, baseline }) =>
        baseline === undefined ? [] : line(row, name, amount(value, unit), amount(baseline, unit), ratio(value, { value: baseline })),
      ),
    ),
  ].join("\n");
}

function line(...cells: string[]): string {
  return `| ${cells.join(" | ")} |`;
}

function amount(value: number | null, unit: string): string {
  return value === null ? "–" : `${written(value)} ${unit}`.trimEnd();
}

function ratio(value: number | null, { value: other, maxRatio }: Omit<Reference, "name">): string {
  if (value === null || !other) return "–";
  const rounded = Number((value / other).toFixed(2));
  return `${written(rounded)} ×${judged(rounded, maxRatio === undefined ? undefined : { at: "most", value: maxRatio })}`;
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
