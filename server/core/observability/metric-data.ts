import { type HrTime, ValueType } from "@opentelemetry/api";
import { AggregationTemporality, type DataPoint, DataPointType, type Histogram, type MetricData } from "@opentelemetry/sdk-metrics";
import type { MetricObject, MetricObjectWithValues, MetricValue, MetricValueWithName } from "prom-client";

/** A Prometheus metric with its values, as returned by the registry. */
export type PrometheusMetric = MetricObjectWithValues<MetricValue<string>>;

/** Time range of the values. */
export interface Period {
  startTime: HrTime;
  endTime: HrTime;
}

type Labels = Record<string, string | number>;

/** Converts a Prometheus metric to an OpenTelemetry metric with the same name and values. */
export function toMetricData(metric: PrometheusMetric, period: Period): MetricData {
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
