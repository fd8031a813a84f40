import { relative } from "node:path";
import { beforeAll, beforeEach, expect } from "vitest";
import { ROOT } from "../build/bundles.ts";
import { readRunNumber, SHARDS, shardOf } from "./shards.ts";

/** The part of a statistical suite that one run covers. */
export class Sample {
  /** Seed for the random choices of a test. */
  readonly seed: number;
  /** True if the whole suite runs. */
  readonly isFull: boolean;
  readonly #env: NodeJS.ProcessEnv;

  /** @param env `SEED` replaces the seed, and `FULL=1` selects the whole suite */
  constructor(env: NodeJS.ProcessEnv, seed: number) {
    this.#env = env;
    this.seed = wholeNumber(env, "SEED") ?? seed;
    this.isFull = (wholeNumber(env, "FULL") ?? 0) > 0;
  }

  /** Returns the number of repetitions. @param variable overrides both numbers if it is set */
  size(inSample: number, inFull: number, variable?: string): number {
    return (variable === undefined ? null : wholeNumber(this.#env, variable)) ?? (this.isFull ? inFull : inSample);
  }

  /** Returns every nth item, from an offset that the seed selects. The seeds of `n` consecutive runs cover all items. */
  oneIn<Item>(n: number, items: readonly Item[]): Item[] {
    const step = Math.min(n, items.length);
    return items.filter((_, index) => this.isFull || index % step === this.seed % step);
  }

  /** Returns the parameters of a property test. */
  runs(inSample: number, inFull: number): { seed: number; numRuns: number } {
    return { seed: this.seed, numRuns: this.size(inSample, inFull) };
  }
}

/** Large, so that ranges of seeds do not overlap, and prime, so that successive seeds have every remainder. */
const SEED_STEP = 100_003;
const RUN = readRunNumber();

/** Returns the seed of a file's samples. It advances with each CI run that includes the file. */
export function seedOf(run: number, path: string): number {
  return Math.ceil(run / (shardOf(path) === null ? 1 : SHARDS)) * SEED_STEP;
}

/** Returns the sample of the test file that is running, for the CI run in `.ci/number`. */
export function currentSample(): Sample {
  return new Sample(process.env, seedOf(RUN, relative(ROOT, expect.getState().testPath ?? "")));
}

/** Returns the sample of a test file. Prints its seed, and adds to each failure the command that repeats it. */
export function useSample(): Sample {
  const sample = currentSample();
  const variables = `SEED=${sample.seed}${sample.isFull ? " FULL=1" : ""}`;
  beforeAll(() => console.log(`Sample: ${variables}`));
  beforeEach(({ task, onTestFailed }) => {
    const message = `Repeat it with: ${variables} npx vitest run ${relative(process.cwd(), task.file.filepath)}`;
    onTestFailed(() => void task.result?.errors?.push({ name: "Sample", message }));
  });
  return sample;
}

/** Returns the whole numbers from `start` up to, but not including, `end`. */
export function range(start: number, end: number): number[] {
  return Array.from({ length: end - start }, (_, index) => start + index);
}

function wholeNumber(env: NodeJS.ProcessEnv, name: string): number | null {
  const text = env[name] ?? "";
  if (!/^\d*$/.test(text)) throw new Error(`${name} must be a whole number, but is "${text}".`);
  return text === "" ? null : Number(text);
}
