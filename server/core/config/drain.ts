import type { Env } from "./variables.ts";

/** Times of a drain, in ms. */
export interface DrainConfig {
  /** Time after which turns that still run end as in a shutdown. */
  drainTime: number;
  /** Time between the failure of `/ready` and the closing of clients, in which load balancers notice it. Only in a cluster. */
  drainDelay: number;
}

const DAY_MS = 24 * 60 * 60 * 1000;

export function readDrain(env: Env, problems: string[]): DrainConfig {
  const time = (name: string, fallback: number) => {
    const text = env[name] || String(fallback);
    if (!/^\d+$/.test(text) || Number(text) > DAY_MS) problems.push(`${name}: must be a number of milliseconds from 0 to ${DAY_MS}.`);
    return Number(text);
  };
  return { drainTime: time("DRAIN_TIME", 600_000), drainDelay: time("DRAIN_DELAY", 3000) };
}
