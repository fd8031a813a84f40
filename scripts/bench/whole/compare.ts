import type { Figure, Reference } from "../result.ts";

/** Measured values, by name. */
export type Sample<Key extends string> = Record<Key, number>;

/** Description of a value of a sample. */
export interface Metric<Key extends string> {
  key: Key;
  name: string;
  unit: string;
  target?: NonNullable<Figure["target"]>;
  /** The systems that follow the baseline in the lineup. */
  beside?: readonly Omit<Reference, "value">[];
}

/** Systems, or their results, in a fixed order. A system that is not available keeps its place as undefined. */
export type Lineup<T> = readonly (T | undefined)[];

/** Calls a function for each available system, one after the other. */
export async function forEachSystem<System, T>(systems: Lineup<System>, run: (system: System) => Promise<T>): Promise<Lineup<T>> {
  const results: (T | undefined)[] = [];
  for (const system of systems) results.push(system === undefined ? undefined : await run(system));
  return results;
}

/** Calls a function for all available systems at once. For preparations, and for measurements that do not disturb each other. */
export function forAllSystems<System, T>(systems: Lineup<System>, run: (system: System) => Promise<T>): Promise<Lineup<T>> {
  return Promise.all(systems.map((system) => (system === undefined ? undefined : run(system))));
}

/** Measures systems one after the other, in the opposite order in every second round. Returns the medians of each. */
export async function alternate<System, Key extends string>(
  rounds: number,
  systems: Lineup<System>,
  measure: (system: System) => Promise<Sample<Key>>,
): Promise<Lineup<Sample<Key>>> {
  const runs = await forEachSystem(systems, async (system) => ({ system, samples: [] as Sample<Key>[] }));
  for (let round = 0; round < rounds; round++) {
    await forEachSystem(round % 2 === 0 ? runs : runs.toReversed(), async ({ system, samples }) => samples.push(await measure(system)));
  }
  return forEachSystem(runs, async ({ samples }) => {
    const keys = Object.keys(samples[0] ?? {}) as Key[];
    return Object.fromEntries(keys.map((key) => [key, median(samples.map((sample) => sample[key]))])) as Sample<Key>;
  });
}

/**
 * Returns the figures of the first sample, each beside that of the baseline and of the other systems. Pure.
 *
 * @throws Error if a value of the first sample is not a finite number
 */
export function compare<Key extends string>(
  [ours, baseline, ...others]: Lineup<Sample<Key>>,
  metrics: readonly Metric<NoInfer<Key>>[],
): Figure[] {
  return metrics.map(({ key, beside = [], ...description }) => {
    const value = ours?.[key] ?? Number.NaN;
    if (!Number.isFinite(value)) throw new Error(`"${description.name}" is ${value}.`);
    const references = beside.map((system, index) => ({ ...system, value: others[index]?.[key] ?? null }));
    return { ...description, value, baseline: baseline?.[key], beside: references };
  });
}

/** Averages the middle two of an even number of values, so that two rounds count equally. */
function median(values: readonly number[]): number {
  const sorted = values.toSorted((left, right) => left - right);
  const middle = (sorted.length - 1) / 2;
  return (Number(sorted[Math.floor(middle)]) + Number(sorted[Math.ceil(middle)])) / 2;
}
