import { collectDefaultMetrics, type Gauge, Registry } from "prom-client";

/** Interval at which the delay of the event loop is sampled, in ms. Each sample wakes an idle process. */
const SAMPLE_MS = 250;
/** Without a sample since the last scrape, a statistic is NaN or exceeds this number of seconds. */
const NO_SAMPLE = 1e9;

/** Created once, because the observers of the process cannot be stopped, and would keep each registry and its server in memory. */
let ofProcess: Registry | undefined;

/** Registers the usual metrics of a Node.js process. */
export function collectProcessMetrics(registry: Registry): void {
  ofProcess ??= observeProcess();
  for (const { name } of ofProcess.getMetricsAsArray()) registry.registerMetric(ofProcess.getSingleMetric(name) as Gauge);
}

function observeProcess(): Registry {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: SAMPLE_MS });
  for (const statistic of ["min", "max", "mean", "stddev", "p50", "p90", "p99"]) {
    const gauge = registry.getSingleMetric(`nodejs_eventloop_lag_${statistic}_seconds`) as Gauge;
    const set = gauge.set.bind(gauge);
    // The library reports the time between two samples, of which only the excess is a delay.
    const expected = statistic === "stddev" ? 0 : SAMPLE_MS / 1000;
    Object.assign(gauge, { set: (_labels: unknown, seconds: number) => set(seconds < NO_SAMPLE ? Math.max(0, seconds - expected) : 0) });
  }
  return registry;
}
