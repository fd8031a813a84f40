import type { TrueStatus } from "../../../clients/shared/true-status.ts";

export type Kind = TrueStatus["kind"];

/** The status of a session at one moment, beside what its agent really does. */
export interface Sample {
  /** Time for which the client has been connected, in ms. It stands still while the gateway is unreachable. */
  readonly at: number;
  readonly shown: Kind;
  /** The statuses that are right, the most fitting one first. */
  readonly real: readonly Kind[];
}

/** Time before and after a change of the agent's work in which the status may differ, in ms. */
export const TOLERANCE_MS = 5000;

/** Statuses that make a person stop waiting, and are therefore never tolerated. */
const FINAL: readonly Kind[] = ["idle", "failed", "held"];

/** Returns the first sample with a wrong status. Pure. */
export function firstWrong(samples: readonly Sample[]): Sample | undefined {
  const changes = changesIn(samples, ({ real }) => String(real[0]));
  return samples.find(({ at, shown, real }) => {
    if (real.includes(shown)) return false;
    return FINAL.includes(shown) || !changes.some((change) => Math.abs(change.at - at) <= TOLERANCE_MS);
  });
}

/** Returns a line for each change of the status or of the agent's work. Pure. */
export function timelineOf(samples: readonly Sample[]): string {
  const text = ({ shown, real }: Sample) => `shows ${shown}${real.includes(shown) ? "" : `, but is ${real.join(" or ")}`}`;
  return changesIn(samples, text)
    .map((sample) => `${(sample.at / 1000).toFixed(1).padStart(6)} s ${text(sample)}`)
    .join("\n");
}

function changesIn(samples: readonly Sample[], keyOf: (sample: Sample) => string): Sample[] {
  return samples.filter((sample, index) => keyOf(sample) !== keyOf(samples[index - 1] ?? sample));
}
