import { OtelVariables, type OtlpConfig, readOtlp } from "./otlp.ts";
import { type Env, oneOf } from "./variables.ts";

/** Configuration of logs, metrics and traces. */
export interface TelemetryConfig {
  logLevel: string;
  serviceName: string;
  /** Signals sent to OpenTelemetry collectors; null if there are none. */
  otlp: OtlpConfig | null;
  /** Variables of OpenTelemetry that are set but have no effect. */
  unusedOtelVariables: readonly string[];
}

const LOG_LEVELS = ["trace", "debug", "info", "warn", "error", "fatal", "silent"];
/** Variables that have an effect even if no signal is sent. */
const ALWAYS_USED = /^OTEL_(?:SERVICE_NAME|SDK_DISABLED|(?:TRACES|METRICS|LOGS)_EXPORTER)$/;

/** Reads `LOG_LEVEL` and `OTEL_*`. */
export function readTelemetry(env: Env, problems: string[]): TelemetryConfig {
  const logLevel = oneOf(env, "LOG_LEVEL", LOG_LEVELS, "info", problems);
  const variables = new OtelVariables(env, problems);
  const ownName = variables.text("OTEL_SERVICE_NAME");
  if (variables.flag("OTEL_SDK_DISABLED")) {
    return { logLevel, serviceName: ownName || "diminuendo", otlp: null, unusedOtelVariables: [] };
  }
  const otlp = readOtlp(variables);
  const serviceName = ownName || otlp?.resourceAttributes["service.name"] || "diminuendo";
  const unused = otlp === null ? new OtelVariables(env, []).unread.filter((name) => !ALWAYS_USED.test(name)) : variables.unread;
  return { logLevel, serviceName, otlp, unusedOtelVariables: unused };
}
