import type { HrTime } from "@opentelemetry/api";
import type { Resource } from "@opentelemetry/resources";
import { MeterProvider, type MetricProducer, PeriodicExportingMetricReader, type PushMetricExporter } from "@opentelemetry/sdk-metrics";
import type { OtlpConfig } from "../config/otlp.ts";
import { toMetricData } from "./metric-data.ts";
import type { Metrics } from "./metrics.ts";

export interface OtlpMetricsOptions {
  exporter: PushMetricExporter;
  config: Pick<OtlpConfig, "metricReader">;
  resource: Resource;
  version: string;
  metrics: Metrics;
}

/** Periodically sends the metrics of `/metrics` to an OpenTelemetry collector. Returns a function that sends the last values and stops. */
export function sendMetrics({ exporter, config, resource, version, metrics }: OtlpMetricsOptions): () => Promise<void> {
  const startTime = toHrTime(performance.timeOrigin);
  const producer: MetricProducer = {
    async collect() {
      const period = { startTime, endTime: toHrTime(Date.now()) };
      const values = await metrics.values();
      const scopeMetrics = [{ scope: { name: "diminuendo", version }, metrics: values.map((metric) => toMetricData(metric, period)) }];
      return { resourceMetrics: { resource, scopeMetrics }, errors: [] };
    },
  };
  const reader = new PeriodicExportingMetricReader({ exporter, ...config.metricReader, metricProducers: [producer] });
  const provider = new MeterProvider({ resource, readers: [reader] });
  return () => provider.shutdown();
}

/** Converts Unix milliseconds to seconds and nanoseconds. */
function toHrTime(milliseconds: number): HrTime {
  const seconds = Math.floor(milliseconds / 1000);
  return [seconds, Math.round((milliseconds - seconds * 1000) * 1e6)];
}
