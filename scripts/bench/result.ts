/** A measured figure. */
export interface Figure {
  /** Description, for example `append + commit, 100 sessions`. */
  name: string;
  /** Null if it could not be measured; `note` gives the reason. */
  value: number | null;
  unit: string;
  /** The same measurement of another system in this run. Its value is null if that system is absent. */
  beside?: { name: string; value: number | null };
  /** Target in the same unit, or with `beside` for the ratio; undefined for figures that are only for comparison. */
  target?: { at: "least" | "most"; value: number };
  /** Short remark on the measurement. */
  note?: string;
}

/** Figures of one row of the benchmark. */
export interface RowResult {
  row: string;
  figures: Figure[];
}

/** Returns the ratio of a figure to the one beside it; null if there is none. */
export function ratioOf({ value, beside }: Figure): number | null {
  return value === null || !beside?.value ? null : value / beside.value;
}

/** Returns true if a figure meets its target; undefined if it has no target or was not measured. */
export function isMet(figure: Figure): boolean | undefined {
  const { target, beside } = figure;
  const value = beside === undefined ? figure.value : ratioOf(figure);
  if (target === undefined || value === null) return undefined;
  return target.at === "least" ? value >= target.value : value <= target.value;
}

/** Returns a quantile; 0.5 is the median. Sorts the samples. */
export function percentile(samples: number[], point: number): number {
  samples.sort((left, right) => left - right);
  return samples[Math.min(samples.length - 1, Math.floor(samples.length * point))] ?? Number.NaN;
}

/** Writes the result of a row to standard output for `main.ts`. */
export function report(result: RowResult): void {
  process.stdout.write(`${JSON.stringify(result)}\n`);
}
