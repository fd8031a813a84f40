import { access, constants, readFile } from "node:fs/promises";
import type { Agent } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import { DiagLogLevel, diag } from "@opentelemetry/api";
import { defaultResource, resourceFromAttributes } from "@opentelemetry/resources";
import type { LogRecordExporter } from "@opentelemetry/sdk-logs";
import type { PushMetricExporter } from "@opentelemetry/sdk-metrics";
import type { SpanExporter } from "@opentelemetry/sdk-trace";
import { outgoingAgent } from "../../../packages/network/agents.ts";
import { hasProxy } from "../../../packages/network/variables.ts";
import { ConfigError } from "../config/environment.ts";
import type { DiagnosticLevel, OtlpConfig, OtlpProtocol } from "../config/otlp.ts";
import { createLogger, type Logger } from "./logger.ts";
import type { Metrics } from "./metrics.ts";
import type { LogSink } from "./otlp-logs.ts";
import { NO_TRACING, type Tracing } from "./tracing.ts";

export interface OtlpOptions {
  config: OtlpConfig;
  serviceName: string;
  version: string;
  metrics: Metrics;
}

/** Connection to OpenTelemetry collectors. */
export interface Telemetry {
  /** Closing it also stops sending metrics and logs. */
  tracing: Tracing;
  /** Receives lines of the log; undefined if logs are not sent. */
  logSink?: Pick<LogSink, "write">;
}

/** Timeout for sending the last data, so that an unresponsive collector does not delay the shutdown. */
const CLOSE_TIMEOUT_MS = 1000;

/**
 * Starts sending the configured signals. Import this module only if a signal is enabled, because loading it takes long.
 *
 * @throws ConfigError if a certificate or key cannot be read
 */
export async function openOtlp({ config, serviceName, version, metrics }: OtlpOptions): Promise<Telemetry> {
  await checkReadable(config.files);
  logDiagnostics(config.diagnosticLevel);
  const attributes = { "service.version": version, ...config.resourceAttributes, "service.name": serviceName };
  const common = { config, version, resource: defaultResource().merge(resourceFromAttributes(attributes)) };
  const { traces, metrics: counts, logs } = config.signals;
  const [tracing, endMetrics, logSink] = await Promise.all([
    traces &&
      Promise.all([import("./otlp-tracing.ts"), spanExporter(traces)]).then(([{ createOtlpTracing }, exporter]) =>
        createOtlpTracing({ ...common, exporter }),
      ),
    counts &&
      Promise.all([import("./otlp-metrics.ts"), metricExporter(counts)]).then(([{ sendMetrics }, exporter]) =>
        sendMetrics({ ...common, exporter, metrics }),
      ),
    logs &&
      Promise.all([import("./otlp-logs.ts"), logExporter(logs)]).then(([{ createOtlpLogs }, exporter]) =>
        createOtlpLogs({ ...common, exporter }),
      ),
  ]);
  const close = async () => {
    const ends = [tracing?.close(), endMetrics?.(), logSink?.close()];
    await Promise.race([Promise.allSettled(ends), delay(CLOSE_TIMEOUT_MS, undefined, { ref: false })]);
  };
  return { tracing: { start: (tracing ?? NO_TRACING).start, close }, ...(logSink === undefined ? {} : { logSink }) };
}

/** Checks that the files can be read. The exporters would ignore unreadable ones. */
async function checkReadable(files: Readonly<Record<string, string>>): Promise<void> {
  const problems: string[] = [];
  for (const [name, path] of Object.entries(files)) {
    await access(path, constants.R_OK).catch(({ code }: NodeJS.ErrnoException) => problems.push(`${name}: cannot be read (${code}).`));
  }
  if (problems.length > 0) throw new ConfigError(problems);
}

/** Writes the diagnostics of the libraries to standard output only: the collector may be the cause of the problem. */
function logDiagnostics(level: DiagnosticLevel): void {
  if (level === "none") return;
  const logger: Logger = createLogger("trace");
  const as = (method: "error" | "warn" | "info" | "debug" | "trace") => (message: string) =>
    logger[method]({ reason: message }, "OpenTelemetry");
  const methods = { error: as("error"), warn: as("warn"), info: as("info"), debug: as("debug"), verbose: as("trace") };
  diag.setLogger(methods, DiagLogLevel[level.toUpperCase() as keyof typeof DiagLogLevel]);
}

/*
 * OTLP exporters. Their libraries are loaded only if the signal is enabled. They read addresses, headers, timeouts, compression and
 * certificates from the environment.
 */

async function spanExporter(protocol: OtlpProtocol): Promise<SpanExporter> {
  const { OTLPTraceExporter } = await (protocol === "http/json"
    ? import("@opentelemetry/exporter-trace-otlp-http")
    : import("@opentelemetry/exporter-trace-otlp-proto"));
  return new OTLPTraceExporter(proxyOptions("TRACES"));
}

async function metricExporter(protocol: OtlpProtocol): Promise<PushMetricExporter> {
  const { OTLPMetricExporter } = await (protocol === "http/json"
    ? import("@opentelemetry/exporter-metrics-otlp-http")
    : import("@opentelemetry/exporter-metrics-otlp-proto"));
  return new OTLPMetricExporter(proxyOptions("METRICS"));
}

async function logExporter(protocol: OtlpProtocol): Promise<LogRecordExporter> {
  const { OTLPLogExporter } = await (protocol === "http/json"
    ? import("@opentelemetry/exporter-logs-otlp-http")
    : import("@opentelemetry/exporter-logs-otlp-proto"));
  return new OTLPLogExporter(proxyOptions("LOGS"));
}

/**
 * Returns the options for the operator's proxy, with the gateway's exceptions such as loopback. An exporter that is given an agent no
 * longer reads the certificates.
 */
function proxyOptions(signal: "TRACES" | "METRICS" | "LOGS"): { httpAgentOptions?: (protocol: string) => Promise<Agent> } {
  if (!hasProxy(process.env)) return {};
  const read = async (name: string) => {
    const path = process.env[`OTEL_EXPORTER_OTLP_${signal}_${name}`] || process.env[`OTEL_EXPORTER_OTLP_${name}`];
    // Like the exporters, it continues without a file that cannot be read.
    return path ? readFile(path).catch(() => undefined) : undefined;
  };
  return {
    async httpAgentOptions(protocol) {
      if (protocol === "http:") return outgoingAgent("http", { keepAlive: true });
      const [ca, cert, key] = await Promise.all(["CERTIFICATE", "CLIENT_CERTIFICATE", "CLIENT_KEY"].map(read));
      return outgoingAgent("https", { keepAlive: true, ca, cert, key });
    },
  };
}
