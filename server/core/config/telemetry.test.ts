import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { readTelemetry } from "./telemetry.ts";

const AT = { OTEL_EXPORTER_OTLP_ENDPOINT: "http://127.0.0.1:4318" };

function problemsOf(env: Record<string, string>): string[] {
  const problems: string[] = [];
  readTelemetry(env, problems);
  return problems;
}

test.each<[Record<string, string>, object]>([
  [AT, { traces: "http/json", metrics: "http/json", logs: "http/json" }],
  [{ OTEL_EXPORTER_OTLP_LOGS_ENDPOINT: "http://127.0.0.1" }, { logs: "http/json" }],
  [{ OTEL_TRACES_EXPORTER: "otlp", OTEL_EXPORTER_OTLP_PROTOCOL: "http/protobuf" }, { traces: "http/protobuf" }],
  [{ ...AT, OTEL_METRICS_EXPORTER: "prometheus", OTEL_LOGS_EXPORTER: "none" }, { traces: "http/json" }],
  // A common setting is ignored if every signal has its own.
  [
    {
      OTEL_EXPORTER_OTLP_PROTOCOL: "grpc",
      OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: "http/json",
      OTEL_TRACES_EXPORTER: "otlp",
      OTEL_METRICS_EXPORTER: "none",
      OTEL_LOGS_EXPORTER: "none",
    },
    { traces: "http/json" },
  ],
])("%j enables %j", (env, signals) => {
  const problems: string[] = [];
  expect(readTelemetry(env, problems).otlp?.signals).toEqual(signals);
  expect(problems).toEqual([]);
});

test.each<[Record<string, string>, string]>([
  [{ OTEL_EXPORTER_OTLP_PROTOCOL: "grpc" }, 'OTEL_EXPORTER_OTLP_PROTOCOL: does not support "grpc". Use http/json, http/protobuf.'],
  [
    { OTEL_EXPORTER_OTLP_LOGS_PROTOCOL: "grpc" },
    'OTEL_EXPORTER_OTLP_LOGS_PROTOCOL: does not support "grpc". Use http/json, http/protobuf.',
  ],
  [{ OTEL_TRACES_EXPORTER: "zipkin" }, 'OTEL_TRACES_EXPORTER: does not support "zipkin". Use otlp, none.'],
  [{ OTEL_PROPAGATORS: "tracecontext,xray" }, 'OTEL_PROPAGATORS: does not support "xray". Use tracecontext, baggage, b3, b3multi, none.'],
  [{ OTEL_TRACES_SAMPLER: "traceidratio", OTEL_TRACES_SAMPLER_ARG: "2" }, "OTEL_TRACES_SAMPLER_ARG: must be a number from 0 to 1."],
  [{ OTEL_EXPORTER_OTLP_HEADERS: "secret" }, "OTEL_EXPORTER_OTLP_HEADERS: must be like key=value,key=value, with percent-encoded values."],
  [{ OTEL_EXPORTER_OTLP_TIMEOUT: "10s" }, "OTEL_EXPORTER_OTLP_TIMEOUT: must be an integer from 1 to 2147483647."],
  [{ OTEL_EXPORTER_OTLP_HEADERS: "cookie=a;b" }, "OTEL_EXPORTER_OTLP_HEADERS: must have %3B in place of each semicolon."],
  [{ OTEL_EXPORTER_OTLP_COMPRESSION: "GZIP" }, "OTEL_EXPORTER_OTLP_COMPRESSION: must be none or gzip, in lower case."],
  [{ OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: "localhost:4317" }, "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: must be an http or https URL."],
  [
    { OTEL_BSP_MAX_QUEUE_SIZE: "10", OTEL_BSP_MAX_EXPORT_BATCH_SIZE: "11" },
    "OTEL_BSP_MAX_EXPORT_BATCH_SIZE: must not be more than OTEL_BSP_MAX_QUEUE_SIZE, which is 10.",
  ],
  [
    { OTEL_METRIC_EXPORT_TIMEOUT: "60001" },
    "OTEL_METRIC_EXPORT_TIMEOUT: must not be more than OTEL_METRIC_EXPORT_INTERVAL, which is 60000.",
  ],
  [{ OTEL_CONFIG_FILE: "otel.yaml" }, "OTEL_CONFIG_FILE: is not supported. Use the variables of OpenTelemetry instead."],
  [{ OTEL_SDK_DISABLED: "yes" }, 'OTEL_SDK_DISABLED: does not support "yes". Use true, false.'],
])("an invalid value is reported once, with the variable: %j", (env, problem) => {
  expect(problemsOf({ ...AT, ...env })).toEqual([problem]);
  expect(problemsOf({ ...AT, ...env, OTEL_SDK_DISABLED: "True" })).toEqual([]);
});

test("variables without effect are listed", () => {
  const env = { OTEL_SERVICE_NAME: "x", OTEL_TRACES_SAMPLER_ARG: "0.5", OTEL_PYTHON_ID_GENERATOR: "random", OTEL_BSP_SCHEDULE_DELAY: "10" };
  expect(readTelemetry({ ...AT, ...env }, []).unusedOtelVariables).toEqual(["OTEL_PYTHON_ID_GENERATOR", "OTEL_TRACES_SAMPLER_ARG"]);
  const { otlp, unusedOtelVariables } = readTelemetry(env, []);
  expect([otlp, unusedOtelVariables]).toEqual([null, ["OTEL_BSP_SCHEDULE_DELAY", "OTEL_PYTHON_ID_GENERATOR", "OTEL_TRACES_SAMPLER_ARG"]]);
});

test("docs/operate/monitoring.md lists every standard variable that is read", async () => {
  const page = await readFile(new URL("../../../docs/operate/monitoring.md", import.meta.url), "utf8");
  const written = [...page.matchAll(/`(OTEL_[A-Z_…]+)`/g)].map(
    ([, name = ""]) => new RegExp(`^${name.replace("…", "(?:(?:TRACES|METRICS|LOGS)_)?")}$`),
  );
  const read = new Set<string>();
  const env = new Proxy({} as Record<string, string>, {
    get(_target, name) {
      read.add(String(name));
      return name === "OTEL_TRACES_SAMPLER" ? "traceidratio" : undefined;
    },
  });
  readTelemetry(env, []);
  const names = [...read].filter((name) => name.startsWith("OTEL_"));
  expect(names.length).toBeGreaterThan(50);
  expect(names.filter((name) => !written.some((pattern) => pattern.test(name)))).toEqual([]);
});
