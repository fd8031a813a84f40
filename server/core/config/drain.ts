import type { VariableName } from "./variable-definitions.ts";
import { type Variables, valueOrDefault } from "./variables.ts";

/** Times of a drain, in ms. */
export interface DrainConfig {
  /** Time after which turns that still run end as in a shutdown. */
  drainTime: number;
  /** Time between the failure of `/ready` and the closing of clients, in which load balancers notice it. Only in a cluster. */
  drainDelay: number;
}

const MAX_DRAIN_MS = 24 * 60 * 60 * 1000;

export function readDrain(env: Variables, problems: string[]): DrainConfig {
  const time = (name: VariableName) => {
    const text = valueOrDefault(env, name);
    if (!/^\d+$/.test(text) || Number(text) > MAX_DRAIN_MS)
      problems.push(`${name}: must be a number of milliseconds from 0 to ${MAX_DRAIN_MS}.`);
    return Number(text);
  };
  return { drainTime: time("DRAIN_TIME"), drainDelay: time("DRAIN_DELAY") };
}
