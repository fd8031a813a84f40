import { onTestFinished } from "vitest";

/** Replaces `performance.now()` in this process until the test ends. Timers are not affected. */
function replaceClock(change: (real: number) => number): void {
  const real = performance.now.bind(performance);
  performance.now = () => change(real());
  onTestFinished(() => void Reflect.deleteProperty(performance, "now"));
}

/** Returns a function that moves `performance.now()` forward by a time in ms. */
export function skippingClock(): (ms: number) => void {
  let skipped = 0;
  replaceClock((real) => real + skipped);
  return (ms) => {
    skipped += ms;
  };
}

/** Stops `performance.now()`. Returns a function that lets it run for a further time in ms, by default without end. */
export function stoppedClock(): (ms?: number) => void {
  let limit = performance.now();
  let behind = 0;
  let resumesAt: number | null = null;
  replaceClock((real) => {
    if (resumesAt !== null) behind = real - resumesAt;
    resumesAt = null;
    return Math.min(real - behind, limit);
  });
  return (ms = Number.POSITIVE_INFINITY) => {
    resumesAt = performance.now();
    limit = performance.now() + ms;
  };
}

/** Returns the environment of a Node.js process in which timeouts of exactly this length, in ms, outlast any test. */
export function withoutTimeout(ms: number): { NODE_OPTIONS: string } {
  const code = `const real = setTimeout; globalThis.setTimeout = (run, ms, ...rest) => real(run, ms === ${ms} ? 3600000 : ms, ...rest);`;
  return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(code)}` };
}

/** Returns the CPU time of a function in ms. Unlike elapsed time, it does not depend on the load of the machine. */
export function cpuTimeOf(work: () => void): number {
  const before = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1000;
}
