import type { OtelVariables } from "./otel-variables.ts";

/** Kinds of data that can be sent to a collector. */
export const SIGNALS = ["traces", "metrics", "logs"] as const;
export type Signal = (typeof SIGNALS)[number];

/** Encoding of OTLP. */
export type OtlpProtocol = "http/json" | "http/protobuf";

/** Settings of batch processors. Undefined ones have the default of the libraries. */
export interface BatchSettings {
  scheduledDelayMillis?: number;
  exportTimeoutMillis?: number;
  maxQueueSize?: number;
  maxExportBatchSize?: number;
}

/**
 * Configuration of OTLP. Addresses, headers, timeouts, compression and certificates are only checked here; the exporters read them from
 * the environment.
 */
export interface OtlpConfig {
  /** The enabled signals with their protocol. */
  signals: Readonly<Partial<Record<Signal, OtlpProtocol>>>;
  sampler: { name: SamplerName; ratio: number };
  /** Accepted formats of trace headers. */
  propagators: readonly Propagator[];
  spanLimits: Readonly<Record<string, number>>;
  logRecordLimits: Readonly<Record<string, number>>;
  spanBatches: BatchSettings;
  logBatches: BatchSettings;
  metricReader: { exportIntervalMillis?: number; exportTimeoutMillis?: number };
  resourceAttributes: Readonly<Record<string, string>>;
  /** Paths of certificates and keys that the exporters read, by variable. */
  files: Readonly<Record<string, string>>;
  /** Minimum level of the libraries' own messages. */
  diagnosticLevel: DiagnosticLevel;
}

const SAMPLERS = [
  "always_on",
  "always_off",
  "traceidratio",
  "parentbased_always_on",
  "parentbased_always_off",
  "parentbased_traceidratio",
] as const;
export type SamplerName = (typeof SAMPLERS)[number];

const PROPAGATORS = ["tracecontext", "baggage", "b3", "b3multi", "none"] as const;
export type Propagator = (typeof PROPAGATORS)[number];

const DIAGNOSTIC_LEVELS = ["none", "error", "warn", "info", "debug", "verbose", "all"] as const;
export type DiagnosticLevel = (typeof DIAGNOSTIC_LEVELS)[number];

const PROTOCOLS: readonly OtlpProtocol[] = ["http/json", "http/protobuf"];
const PREFIX = "OTEL_EXPORTER_OTLP";
/** Standard variables that the gateway does not support. */
const UNSUPPORTED = ["OTEL_CONFIG_FILE", "OTEL_EXPERIMENTAL_CONFIG_FILE"];

/** Reads the configuration of OTLP; null if no signal is enabled. */
export function readOtlp(variables: OtelVariables): OtlpConfig | null {
  for (const name of UNSUPPORTED) {
    if (variables.text(name) !== undefined) variables.reportProblem(name, "is not supported. Use the variables of OpenTelemetry instead");
  }
  const signals = Object.fromEntries(
    SIGNALS.flatMap((signal) => {
      const protocol = readSignal(variables, signal);
      return protocol === null ? [] : [[signal, protocol]];
    }),
  );
  const config: OtlpConfig = {
    signals,
    sampler: readSampler(variables),
    propagators: variables.several("OTEL_PROPAGATORS", PROPAGATORS, ["tracecontext", "baggage"]),
    spanLimits: readSpanLimits(variables),
    logRecordLimits: readLogRecordLimits(variables),
    spanBatches: readBatches(variables, "OTEL_BSP"),
    logBatches: readBatches(variables, "OTEL_BLRP"),
    metricReader: readMetricReader(variables),
    resourceAttributes: variables.pairs("OTEL_RESOURCE_ATTRIBUTES"),
    files: readFiles(variables),
    diagnosticLevel: variables.oneOf("OTEL_LOG_LEVEL", DIAGNOSTIC_LEVELS, "none"),
  };
  return Object.keys(signals).length === 0 ? null : config;
}

/** Returns the protocol of a signal; null if it is disabled. A signal is enabled by an address or by the exporter `otlp`. */
function readSignal(variables: OtelVariables, signal: Signal): OtlpProtocol | null {
  const own = `${PREFIX}_${signal.toUpperCase()}`;
  for (const prefix of [PREFIX, own]) {
    variables.pairs(`${prefix}_HEADERS`);
    variables.integer(`${prefix}_TIMEOUT`, 1);
    variables.oneOf(`${prefix}_COMPRESSION`, ["none", "gzip"], "none");
  }
  const addresses = [variables.url(`${own}_ENDPOINT`), variables.url(`${PREFIX}_ENDPOINT`)];
  // `prometheus` is valid: `/metrics` is always available.
  const exporters = signal === "metrics" ? (["otlp", "none", "prometheus"] as const) : (["otlp", "none"] as const);
  const chosen = variables.several(`OTEL_${signal.toUpperCase()}_EXPORTER`, exporters, []);
  const [ownProtocol, sharedProtocol] = [`${own}_PROTOCOL`, `${PREFIX}_PROTOCOL`];
  const protocolName = variables.text(ownProtocol) === undefined ? sharedProtocol : ownProtocol;
  variables.text(sharedProtocol);
  if (chosen.length > 0 && !chosen.includes("otlp")) return null;
  const protocol = variables.oneOf(protocolName, PROTOCOLS, "http/json");
  return chosen.length > 0 || addresses.some((address) => address !== undefined) ? protocol : null;
}

function readSampler(variables: OtelVariables): OtlpConfig["sampler"] {
  const name = variables.oneOf("OTEL_TRACES_SAMPLER", SAMPLERS, "parentbased_always_on");
  // Other samplers have no argument. Leave the variable unread, so that it is reported as unused.
  return { name, ratio: name.endsWith("traceidratio") ? (variables.ratio("OTEL_TRACES_SAMPLER_ARG") ?? 1) : 1 };
}

function readSpanLimits(variables: OtelVariables): Readonly<Record<string, number>> {
  const common = readAttributeLimits(variables, "OTEL_ATTRIBUTE");
  return definedFields({
    ...common,
    ...readAttributeLimits(variables, "OTEL_SPAN_ATTRIBUTE"),
    eventCountLimit: variables.integer("OTEL_SPAN_EVENT_COUNT_LIMIT", 0),
    linkCountLimit: variables.integer("OTEL_SPAN_LINK_COUNT_LIMIT", 0),
    attributePerEventCountLimit: variables.integer("OTEL_EVENT_ATTRIBUTE_COUNT_LIMIT", 0),
    attributePerLinkCountLimit: variables.integer("OTEL_LINK_ATTRIBUTE_COUNT_LIMIT", 0),
  });
}

function readLogRecordLimits(variables: OtelVariables): Readonly<Record<string, number>> {
  return { ...readAttributeLimits(variables, "OTEL_ATTRIBUTE"), ...readAttributeLimits(variables, "OTEL_LOGRECORD_ATTRIBUTE") };
}

function readAttributeLimits(variables: OtelVariables, prefix: string): Readonly<Record<string, number>> {
  return definedFields({
    attributeValueLengthLimit: variables.integer(`${prefix}_VALUE_LENGTH_LIMIT`, 0),
    attributeCountLimit: variables.integer(`${prefix}_COUNT_LIMIT`, 0),
  });
}

function readBatches(variables: OtelVariables, prefix: string): BatchSettings {
  const [queue, batch] = [`${prefix}_MAX_QUEUE_SIZE`, `${prefix}_MAX_EXPORT_BATCH_SIZE`];
  const settings = definedFields({
    scheduledDelayMillis: variables.integer(`${prefix}_SCHEDULE_DELAY`, 0),
    exportTimeoutMillis: variables.integer(`${prefix}_EXPORT_TIMEOUT`, 1),
    maxQueueSize: variables.integer(queue, 1),
    maxExportBatchSize: variables.integer(batch, 1),
  });
  const { maxQueueSize = 2048, maxExportBatchSize = Math.min(512, maxQueueSize) } = settings;
  if (maxExportBatchSize > maxQueueSize) variables.reportProblem(batch, `must not be more than ${queue}, which is ${maxQueueSize}`);
  return { ...settings, maxExportBatchSize };
}

function readMetricReader(variables: OtelVariables): OtlpConfig["metricReader"] {
  variables.oneOf("OTEL_METRICS_EXEMPLAR_FILTER", ["trace_based", "always_off"], "trace_based");
  variables.oneOf(`${PREFIX}_METRICS_TEMPORALITY_PREFERENCE`, ["cumulative"], "cumulative");
  variables.oneOf(`${PREFIX}_METRICS_DEFAULT_HISTOGRAM_AGGREGATION`, ["explicit_bucket_histogram"], "explicit_bucket_histogram");
  const [interval, timeout] = ["OTEL_METRIC_EXPORT_INTERVAL", "OTEL_METRIC_EXPORT_TIMEOUT"];
  const settings = definedFields({
    exportIntervalMillis: variables.integer(interval, 1),
    exportTimeoutMillis: variables.integer(timeout, 1),
  });
  const { exportIntervalMillis = 60_000, exportTimeoutMillis = 0 } = settings;
  if (exportTimeoutMillis > exportIntervalMillis) {
    variables.reportProblem(timeout, `must not be more than ${interval}, which is ${exportIntervalMillis}`);
  }
  return settings;
}

function readFiles(variables: OtelVariables): Readonly<Record<string, string>> {
  const prefixes = [PREFIX, ...SIGNALS.map((signal) => `${PREFIX}_${signal.toUpperCase()}`)];
  const names = prefixes.flatMap((prefix) => ["CERTIFICATE", "CLIENT_KEY", "CLIENT_CERTIFICATE"].map((file) => `${prefix}_${file}`));
  return definedFields(Object.fromEntries(names.map((name) => [name, variables.text(name)])));
}

/** Removes undefined fields, so that the defaults of the libraries apply. */
function definedFields<Value>(fields: Readonly<Record<string, Value | undefined>>): Record<string, Value> {
  return Object.fromEntries(Object.entries(fields).filter((entry): entry is [string, Value] => entry[1] !== undefined));
}
