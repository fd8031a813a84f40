/** Values of the gateway's metrics at one time. */
export interface Sample {
  /** Unix milliseconds. */
  readonly at: number;
  readonly connections: number;
  readonly runningTurns: number;
  /** Events since the start of the gateway. */
  readonly events: number;
  /** Number of responses since the start of the gateway by the longest time that they took, in seconds. */
  readonly answers: ReadonlyMap<number, number>;
}

/** A metric with its recent values. */
export interface MetricSeries {
  /** Null if there is no value yet. */
  readonly current: number | null;
  readonly points: readonly { readonly at: number; readonly value: number }[];
}

/** A span of time in Unix milliseconds. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** Shortest and longest time that the lines cover, in ms. */
const SHORTEST_MS = 60_000;
export const MAX_MS = 15 * 60_000;

const LINE = /^(\w+)(?:\{([^}]*)\})? ([^\s]+)/gm;

/** Reads metrics in the text format of Prometheus. Returns null if the text has none of the gateway. Pure. */
export function readMetrics(text: string, at: number): Sample | null {
  const sums = new Map<string, number>();
  const answers = new Map<number, number>();
  for (const [, name = "", labels = "", value] of text.matchAll(LINE)) {
    sums.set(name, (sums.get(name) ?? 0) + Number(value));
    if (name !== "diminuendo_message_duration_seconds_bucket") continue;
    const limit = /le="([^"]+)"/.exec(labels)?.[1] ?? "+Inf";
    const seconds = limit === "+Inf" ? Number.POSITIVE_INFINITY : Number(limit);
    answers.set(seconds, (answers.get(seconds) ?? 0) + Number(value));
  }
  if (!sums.has("diminuendo_connections")) return null;
  const sumOf = (name: string) => sums.get(`diminuendo_${name}`) ?? 0;
  return { at, connections: sumOf("connections"), runningTurns: sumOf("running_turns"), events: sumOf("events_total"), answers };
}

/** Returns the time that the samples cover. It grows with them, so that the first minutes fill the lines, too. Pure. */
export function periodOf(samples: readonly Sample[]): Period {
  const to = samples.at(-1)?.at ?? 0;
  const covered = to - (samples[0]?.at ?? to);
  return { from: to - Math.min(MAX_MS, Math.max(SHORTEST_MS, covered)), to };
}

/** Returns the course of a value that each sample has. Pure. */
export function metricSeries(samples: readonly Sample[], value: (sample: Sample) => number): MetricSeries {
  const points = samples.map((sample) => ({ at: sample.at, value: value(sample) }));
  return { current: points.at(-1)?.value ?? null, points };
}

/** Returns the events a second between the samples. Pure. */
export function eventRate(samples: readonly Sample[]): MetricSeries {
  const points = pairs(samples).map(([before, after]) => ({
    at: after.at,
    // After a restart the gateway counts from 0.
    value: (Math.max(0, after.events - before.events) * 1000) / (after.at - before.at),
  }));
  return { current: points.at(-1)?.value ?? null, points };
}

/** Returns the time in ms within which 95 % of the responses between two samples were sent. Pure. */
export function answerTime(samples: readonly Sample[]): MetricSeries {
  const points = pairs(samples).flatMap(([before, after]) => {
    const value = quantile(before.answers, after.answers, 0.95);
    return value === null ? [] : [{ at: after.at, value: value * 1000 }];
  });
  return { current: points.at(-1)?.value ?? null, points };
}

function pairs(samples: readonly Sample[]): [Sample, Sample][] {
  return samples.slice(1).map((sample, index) => [samples[index] as Sample, sample]);
}

/** Returns the upper limit of the bucket that holds a quantile of what was added; null if nothing was. */
function quantile(before: ReadonlyMap<number, number>, after: ReadonlyMap<number, number>, share: number): number | null {
  const added = [...after]
    .map(([limit, count]) => [limit, count - (before.get(limit) ?? 0)] as const)
    .sort(([one], [other]) => one - other);
  const total = added.at(-1)?.[1] ?? 0;
  if (total <= 0) return null;
  const limit = added.find(([, count]) => count >= total * share)?.[0] ?? null;
  // The last bucket has no limit.
  return limit === Number.POSITIVE_INFINITY ? (added.at(-2)?.[0] ?? null) : limit;
}
