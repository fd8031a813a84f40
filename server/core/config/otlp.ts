import type { Env } from "./variables.ts";

/** Kinds of data that can be sent to a collector. */
export const SIGNALS = ["traces", "metrics", "logs"] as const;

const MAX_INTEGER = 2 ** 31 - 1;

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
 *
 * The rest is read here, because of the libraries only `@opentelemetry/sdk-node` reads it. That package installs another 10 MiB, replaces
 * invalid values by defaults, and gives the exporters that it creates neither the gateway's rules for proxies nor its metrics.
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
  for (const prefix of [PREFIX, own]) checkExporter(variables, prefix);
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

/** Rejects the values that an exporter would ignore or cut. */
function checkExporter(variables: OtelVariables, prefix: string): void {
  const [headers, compression] = [`${prefix}_HEADERS`, `${prefix}_COMPRESSION`];
  variables.pairs(headers);
  if (variables.text(headers)?.includes(";")) variables.reportProblem(headers, "must have %3B in place of each semicolon");
  variables.integer(`${prefix}_TIMEOUT`, 1);
  const method = variables.text(compression)?.trim() ?? "none";
  if (method !== "none" && method !== "gzip") variables.reportProblem(compression, "must be none or gzip, in lower case");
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

/**
 * Reads the standard variables of OpenTelemetry, `OTEL_*`, and checks them, because the libraries ignore invalid values. An empty
 * variable counts as missing.
 */
export class OtelVariables {
  readonly #env: Env;
  readonly #read = new Set<string>();
  readonly #problems: string[];

  constructor(env: Env, problems: string[]) {
    this.#env = env;
    this.#problems = problems;
  }

  /** Names of the variables that are set but have not been read. */
  get unread(): string[] {
    return Object.keys(this.#env)
      .filter((name) => name.startsWith("OTEL_") && this.#env[name] && !this.#read.has(name))
      .sort();
  }

  text(name: string): string | undefined {
    this.#read.add(name);
    return this.#env[name] || undefined;
  }

  /** Reads `true` or `false`, in any case; false by default. */
  flag(name: string): boolean {
    return this.oneOf(name, ["true", "false"], "false") === "true";
  }

  /** Reads one of several words, in any case. */
  oneOf<Word extends string>(name: string, words: readonly Word[], fallback: Word): Word {
    const [word = fallback, ...others] = this.several(name, words, [fallback]);
    if (others.length > 0) this.reportProblem(name, "must be a single value");
    return word;
  }

  /** Reads comma-separated words. */
  several<Word extends string>(name: string, words: readonly Word[], fallback: readonly Word[]): readonly Word[] {
    const given = this.text(name)
      ?.split(",")
      .map((word) => word.trim().toLowerCase());
    if (given === undefined) return fallback;
    const unknown = given.find((word) => !words.includes(word as Word));
    if (unknown === undefined) return given as Word[];
    this.reportProblem(name, `does not support ${JSON.stringify(unknown.slice(0, 50))}. Use ${words.join(", ")}`);
    return fallback;
  }

  /** Reads an integer. */
  integer(name: string, least: number): number | undefined {
    const text = this.text(name)?.trim();
    if (text === undefined) return undefined;
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= least && value <= MAX_INTEGER) return value;
    return this.reportProblem(name, `must be an integer from ${least} to ${MAX_INTEGER}`);
  }

  /** Reads a number from 0 to 1. */
  ratio(name: string): number | undefined {
    const text = this.text(name)?.trim();
    if (text === undefined) return undefined;
    const value = Number(text);
    return /^[\d.]+$/.test(text) && value >= 0 && value <= 1 ? value : this.reportProblem(name, "must be a number from 0 to 1");
  }

  url(name: string): string | undefined {
    const text = this.text(name);
    if (text === undefined || (URL.canParse(text) && /^https?:$/.test(new URL(text).protocol))) return text;
    return this.reportProblem(name, "must be an http or https URL");
  }

  /** Reads `key=value,key=value` with percent-encoded values. Values may be secret, so problems do not contain them. */
  pairs(name: string): Readonly<Record<string, string>> {
    const entries = (this.text(name) ?? "").split(",").filter((pair) => pair.trim() !== "");
    try {
      return Object.fromEntries(entries.map(decodedPair));
    } catch {
      this.reportProblem(name, "must be like key=value,key=value, with percent-encoded values");
      return {};
    }
  }

  /** Reports a problem, but only once if the variable is read again. */
  reportProblem(name: string, problem: string): undefined {
    const text = `${name}: ${problem}.`;
    if (!this.#problems.includes(text)) this.#problems.push(text);
  }
}

function decodedPair(pair: string): [string, string] {
  const separator = pair.indexOf("=");
  const key = decodeURIComponent(pair.slice(0, Math.max(separator, 0)).trim());
  if (key === "") throw new Error("A pair has no key.");
  return [key, decodeURIComponent(pair.slice(separator + 1).trim())];
}
