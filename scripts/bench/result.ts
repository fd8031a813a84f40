/** The same measurement of the bare work, or of another product, in this run. */
export interface Reference {
  name: string;
  /** Null if the system was not measured. */
  value: number | null;
  /** Target for the ratio of the figure to this value. */
  maxRatio?: number | undefined;
}

/** A measured figure. */
export interface Figure {
  /** Description, for example `first turn, CPU time`. */
  name: string;
  /** Null if it could not be measured; `note` gives the reason. */
  value: number | null;
  unit: string;
  /** The value of the checkout that `--baseline` names. */
  baseline?: number | undefined;
  beside?: readonly Reference[];
  /** Target in the same unit. */
  target?: { at: "least" | "most"; value: number };
  /** Short remark on the measurement. */
  note?: string;
}

/** Figures of one row of the benchmark. */
export interface RowResult {
  row: string;
  figures: Figure[];
}

const NOT_MEASURED = "not measured: ";

/** Returns a figure that reports why something is missing from the table. */
export function notMeasured(name: string, reason: string): Figure {
  return { name, value: null, unit: "", note: NOT_MEASURED + reason };
}

/** Whether a figure lacks its value for another reason than `notMeasured`. JSON turns a value that is not finite into null. */
export function hasFailed({ figures }: RowResult): boolean {
  return figures.some(({ value, note }) => value === null && !note?.startsWith(NOT_MEASURED));
}

/** Returns a quantile; 0.5 is the median. Sorts the samples. */
export function percentile(samples: number[], point: number): number {
  samples.sort((left, right) => left - right);
  return samples[Math.min(samples.length - 1, Math.floor(samples.length * point))] ?? Number.NaN;
}

/** Returns the whole seconds since a time of `performance.now()`. */
export function secondsSince(time: number): number {
  return Math.round((performance.now() - time) / 1000);
}

/** Writes the step that a row begins to standard error, with the time since its start. */
export function progress(step: string): void {
  console.error(`  ${secondsSince(0)} s: ${step}`);
}

/** Writes the result of a row to standard output for `main.ts`. */
export function report(result: RowResult): void {
  process.stdout.write(`${JSON.stringify(result)}\n`);
}
