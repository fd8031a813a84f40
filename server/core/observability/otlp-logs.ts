import { type AnyValue, SeverityNumber } from "@opentelemetry/api";
import type { Resource } from "@opentelemetry/resources";
import { BatchLogRecordProcessor, LoggerProvider, type LogRecordExporter } from "@opentelemetry/sdk-logs";
import type { OtlpConfig } from "../config/otlp.ts";

export interface OtlpLogsOptions {
  exporter: LogRecordExporter;
  config: Pick<OtlpConfig, "logBatches" | "logRecordLimits">;
  resource: Resource;
  version: string;
}

/** Additional destination of the log. */
export interface LogSink {
  write(line: string): void;
  /** Sends buffered lines, and closes the destination. */
  close(): Promise<void>;
}

const SEVERITIES: Readonly<Record<string, SeverityNumber>> = {
  trace: SeverityNumber.TRACE,
  debug: SeverityNumber.DEBUG,
  info: SeverityNumber.INFO,
  warn: SeverityNumber.WARN,
  error: SeverityNumber.ERROR,
  fatal: SeverityNumber.FATAL,
};

/** Sends the log to an OpenTelemetry collector: the same redacted lines as on standard output. */
export function createOtlpLogs({ exporter, config, resource, version }: OtlpLogsOptions): LogSink {
  const provider = new LoggerProvider({
    resource,
    logRecordLimits: config.logRecordLimits,
    processors: [new BatchLogRecordProcessor({ exporter, ...config.logBatches })],
  });
  const logger = provider.getLogger("diminuendo", version);
  return {
    write(line) {
      const { level, time, msg, error, ...fields } = JSON.parse(line) as Record<string, AnyValue>;
      const severityText = String(level);
      logger.emit({
        severityText,
        severityNumber: SEVERITIES[severityText] ?? SeverityNumber.UNSPECIFIED,
        timestamp: new Date(String(time)),
        body: msg ?? "",
        attributes: { ...fields, ...exceptionOf(error) },
      });
    },
    close: () => provider.shutdown(),
  };
}

/** Converts an error to the attributes defined by OpenTelemetry. Keeps its other fields. */
function exceptionOf(error: AnyValue): Record<string, AnyValue> {
  if (typeof error !== "object" || error === null) return error === undefined ? {} : { error };
  const { type, message, stack, ...rest } = error as Record<string, AnyValue>;
  const named = { "exception.type": type, "exception.message": message, "exception.stacktrace": stack };
  const known = Object.entries(named).filter(([, value]) => value !== undefined);
  return { ...Object.fromEntries(known), ...(Object.keys(rest).length > 0 ? { error: rest } : {}) };
}
