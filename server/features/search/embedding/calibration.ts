import { product, type Vector } from "../index/vectors.ts";

/** The vectors that a model gives to the reference inputs. */
export interface References {
  readonly texts: readonly Vector[];
  readonly queries: readonly Vector[];
  readonly noise: readonly Vector[];
}

/* The thresholds were chosen with `npm run verify:embeddings -- --tuning`. */

/** The similarity of a match: a multiple of the standard deviation among unrelated texts, within bounds. */
const MATCH = { deviations: 3.4, min: 0.27, max: 0.5 };
/** Additional similarity that a query requires if it fully resembles noise. An unknown name still finds a close text. */
const NOISE_PENALTY = 0.4;
/** Number of the nearest references by which a query is classified. */
const NEIGHBOURS = 3;
/** Minimum contrast of a model that distinguishes noise from language, as a share of the distance between unrelated inputs. */
const MIN_CONTRAST = 0.03;
/** Minimum length of a mean of unit vectors whose direction counts as common to them. */
const MIN_COMMON_LENGTH = 0.1;
/** Length below which a vector is a rounding error. */
const EPSILON = 1e-6;
/** Ratio of the standard deviation to the median absolute deviation in a normal distribution. */
const MAD_SCALE = 1.4826;

/**
 * Makes the similarities of different models comparable. Pure.
 *
 * No fixed threshold works: unrelated texts have a cosine of 0.05 with all-MiniLM-L6-v2, and of 0.73 with e5-small-v2. The references are
 * fixed, so a threshold does not depend on a tenant's texts, which may be few, private, or all on one subject.
 */
export class Calibration {
  readonly dimensions: number;
  readonly #queries: readonly Vector[];
  readonly #noise: readonly Vector[];
  /** Orthonormal directions that vectors have regardless of their meaning. */
  readonly #common: Vector[] = [];
  readonly #minSimilarity: number;
  /** The mean contrast of noise; null if the model does not distinguish it from language. */
  readonly #noiseContrast: number | null;

  constructor(references: References) {
    const [texts, noise] = [references.texts.map(unit), references.noise.map(unit)];
    this.dimensions = texts[0]?.length ?? 0;
    this.#queries = references.queries.map(unit);
    this.#noise = noise;
    for (const vectors of [noise, texts, this.#queries]) {
      const rest = this.#withoutCommon(centroid(vectors));
      if (lengthOf(rest) >= MIN_COMMON_LENGTH) this.#common.push(unit(rest));
    }
    const projected = texts.map((text) => this.project(text));
    const unrelated = this.#queries.flatMap((query) => similarities(this.project(query), projected));
    this.#minSimilarity = clamp(MATCH.deviations * standardDeviation(unrelated), MATCH.min, MATCH.max);
    const contrast = mean(noise.map((vector, at) => this.#contrastOf(vector, noise.toSpliced(at, 1))));
    const distance = 1 - product(centroid(noise), centroid(this.#queries));
    this.#noiseContrast = contrast > Math.max(MIN_CONTRAST * distance, EPSILON) ? contrast : null;
  }

  /** Removes the common directions from a vector, so that unrelated ones are nearly orthogonal and have independent signs. */
  project(vector: Vector): Vector {
    return unit(this.#withoutCommon(unit(vector)));
  }

  /** Returns the cosine that the projections of a query and a text need to match. Takes the vector of the model. */
  minSimilarityFor(query: Vector): number {
    const resemblance = this.#noiseContrast === null ? 0 : this.#contrastOf(unit(query), this.#noise) / this.#noiseContrast;
    return this.#minSimilarity + NOISE_PENALTY * clamp(resemblance, 0, 1);
  }

  /** Returns how much nearer a query is to noise than to language. */
  #contrastOf(query: Vector, noise: readonly Vector[]): number {
    const nearness = (others: readonly Vector[]) => mean(ascending(similarities(query, others)).slice(-NEIGHBOURS));
    return nearness(noise) - nearness(this.#queries);
  }

  #withoutCommon(vector: Vector): Vector {
    return this.#common.reduce((rest, direction) => {
      const share = product(rest, direction);
      return rest.map((value, at) => value - share * (direction[at] ?? 0));
    }, vector);
  }
}

function similarities(vector: Vector, others: readonly Vector[]): number[] {
  return others.map((other) => product(vector, other));
}

function lengthOf(vector: Vector): number {
  return Math.sqrt(product(vector, vector));
}

function unit(vector: Vector): Vector {
  const length = lengthOf(vector);
  return vector.map((value) => (length < EPSILON ? 0 : value / length));
}

function centroid(vectors: readonly Vector[]): Vector {
  return (vectors[0] ?? []).map((_value, at) => mean(vectors.map((vector) => vector[at] ?? 0)));
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** Estimates by medians, which ignore the few pairs of references that are related. */
function standardDeviation(values: readonly number[]): number {
  const median = (of: readonly number[]) => ascending(of)[of.length >> 1] ?? 0;
  const middle = median(values);
  return MAD_SCALE * median(values.map((value) => Math.abs(value - middle)));
}

function ascending(values: readonly number[]): number[] {
  return values.toSorted((one, other) => one - other);
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max);
}
