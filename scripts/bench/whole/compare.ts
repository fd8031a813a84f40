import type { Figure } from "../result.ts";

/** Measured values, by name. */
export type Sample<Key extends string> = Record<Key, number>;

/** Description of a value of a sample. */
export interface Metric<Key extends string> {
  key: Key;
  name: string;
  unit: string;
  /** Target for the ratio to the other system. */
  maxRatio?: number;
}

/** Measures systems one after the other, in the opposite order in every second round. Returns the medians of each. */
export async function alternate<System, Key extends string>(
  rounds: number,
  systems: readonly System[],
  measure: (system: System) => Promise<Sample<Key>>,
): Promise<Sample<Key>[]> {
  const runs = systems.map((system) => ({ system, samples: [] as Sample<Key>[] }));
  for (let round = 0; round < rounds; round++) {
    for (const { system, samples } of round % 2 === 0 ? runs : runs.toReversed()) samples.push(await measure(system));
  }
  return runs.map(({ samples }) => {
    const keys = Object.keys(samples[0] ?? {}) as Key[];
    return Object.fromEntries(keys.map((key) => [key, median(samples.map((sample) => sample[key]))])) as Sample<Key>;
  });
}

/**
 * Returns the figures of the first sample, each beside that of the second one, if there is one. Pure.
 *
 * @throws Error if a value of the first sample is not a finite number
 */
export function compare<Key extends string>(
  [ours, theirs]: readonly (Sample<Key> | undefined)[],
  metrics: readonly Metric<NoInfer<Key>>[],
  otherName = "previous",
): Figure[] {
  return metrics.map(({ key, name, unit, maxRatio }) => {
    const value = ours?.[key] ?? Number.NaN;
    if (!Number.isFinite(value)) throw new Error(`"${name}" is ${value}.`);
    const figure: Figure = { name, value, unit, beside: { name: otherName, value: theirs?.[key] ?? null } };
    return maxRatio === undefined ? figure : { ...figure, target: { at: "most", value: maxRatio } };
  });
}

/** Averages the middle two of an even number of values, so that two rounds count equally. */
function median(values: readonly number[]): number {
  const sorted = values.toSorted((left, right) => left - right);
  const middle = (sorted.length - 1) / 2;
  return (Number(sorted[Math.floor(middle)]) + Number(sorted[Math.ceil(middle)])) / 2;
}
