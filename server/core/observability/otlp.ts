import { access, constants } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { DiagLogLevel, diag } from "@opentelemetry/api";
import { defaultResource, resourceFromAttributes } from "@opentelemetry/resources";
import { ConfigError } from "../config/environment.ts";
import type { DiagnosticLevel, OtlpConfig } from "../config/otlp.ts";
import { createLogger, type Logger } from "./logger.ts";
import type { Metrics } from "./metrics.ts";
import { logExporter, metricExporter, spanExporter } from "./otlp-exporters.ts";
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
  const log: Logger = createLogger("trace");
  const as = (method: "error" | "warn" | "info" | "debug" | "trace") => (message: string) =>
    log[method]({ reason: message }, "OpenTelemetry");
  const logger = { error: as("error"), warn: as("warn"), info: as("info"), debug: as("debug"), verbose: as("trace") };
  diag.setLogger(logger, DiagLogLevel[level.toUpperCase() as keyof typeof DiagLogLevel]);
}
