import { type HrTime, ValueType } from "@opentelemetry/api";
import type { Resource } from "@opentelemetry/resources";
import {
  AggregationTemporality,
  type DataPoint,
  DataPointType,
  type Histogram,
  MeterProvider,
  type MetricData,
  type MetricProducer,
  PeriodicExportingMetricReader,
  type PushMetricExporter,
} from "@opentelemetry/sdk-metrics";
import type { MetricObject, MetricObjectWithValues, MetricValue, MetricValueWithName } from "prom-client";
import type { OtlpConfig } from "../config/otlp.ts";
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

/** A Prometheus metric with its values, as returned by the registry. */
type PrometheusMetric = MetricObjectWithValues<MetricValue<string>>;

/** Time range of the values. */
interface Period {
  startTime: HrTime;
  endTime: HrTime;
}

type Labels = Record<string, string | number>;

/** Converts a Prometheus metric to an OpenTelemetry metric with the same name and values. */
function toMetricData(metric: PrometheusMetric, period: Period): MetricData {
  const common = {
    descriptor: { name: metric.name, description: metric.help, unit: "", valueType: ValueType.DOUBLE },
    aggregationTemporality: AggregationTemporality.CUMULATIVE,
  };
  const type = metricType(metric);
  if (type === "histogram") return { ...common, dataPointType: DataPointType.HISTOGRAM, dataPoints: histograms(metric.values, period) };
  const dataPoints = metric.values.map(({ labels, value }) => ({ ...period, attributes: labels as Labels, value }));
  if (type === "counter") return { ...common, dataPointType: DataPointType.SUM, isMonotonic: true, dataPoints };
  return { ...common, dataPointType: DataPointType.GAUGE, dataPoints };
}

/** Returns the name of the type. prom-client wrongly declares it as a number. */
function metricType({ type }: MetricObject): string {
  return String(type);
}

/** Combines buckets, sums and counts to one histogram for each set of labels. */
function histograms(values: readonly MetricValueWithName<string>[], period: Period): DataPoint<Histogram>[] {
  const byLabels = new Map<string, { attributes: Labels; boundaries: number[]; reached: number[]; sum: number; count: number }>();
  for (const { labels, metricName = "", value } of values) {
    const { le, ...attributes } = labels as Labels;
    const key = JSON.stringify(attributes);
    const histogram = byLabels.get(key) ?? { attributes, boundaries: [], reached: [], sum: 0, count: 0 };
    byLabels.set(key, histogram);
    if (metricName.endsWith("_sum")) histogram.sum = value;
    else if (metricName.endsWith("_count")) histogram.count = value;
    else if (le !== "+Inf") {
      histogram.boundaries.push(Number(le));
      histogram.reached.push(value);
    }
  }
  return [...byLabels.values()].map(({ attributes, boundaries, reached, sum, count }) => {
    // Buckets are cumulative in Prometheus, but not in OpenTelemetry.
    const counts = [...reached, count].map((value, index) => value - (reached[index - 1] ?? 0));
    return { ...period, attributes, value: { buckets: { boundaries, counts }, sum, count } };
  });
}
