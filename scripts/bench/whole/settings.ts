/* Options that `main.ts` passes to the processes of the rows. */

/** Installed checkout of the baseline; undefined if it is not measured. */
export const BASELINE = process.env["BENCH_BASELINE"] || undefined;

/** Returns the size of a load: the second one with `--tiny`. */
export function size(full: number, tiny: number): number {
  return process.env["BENCH_TINY"] === "true" ? tiny : full;
}

/** Returns the number of times that each system is measured. */
export function rounds(byDefault = 3): number {
  return Number(process.env["BENCH_ROUNDS"]) || size(byDefault, 1);
}
