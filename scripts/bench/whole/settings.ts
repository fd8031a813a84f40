/* Options that `main.ts` passes to the processes of the rows. */

/** Installed checkout of the baseline; undefined if it is not measured. */
export const BASELINE = process.env["BENCH_BASELINE"] || undefined;

/** Returns the size of a load: the second one with `--tiny`. */
export function size(full: number, tiny: number): number {
  return process.env["BENCH_TINY"] === "true" ? tiny : full;
}

/** Number of times that each system is measured. */
export const ROUNDS = Number(process.env["BENCH_ROUNDS"]) || size(2, 1);
