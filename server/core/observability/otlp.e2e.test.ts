import { expect, test, vi } from "vitest";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { readTelemetry } from "../config/telemetry.ts";
import { Metrics } from "./metrics.ts";
import { openOtlp } from "./otlp.ts";
import { Collector } from "./testing/collector.ts";

/** Starts a gateway, runs a turn, and shuts the gateway down. */
async function ranWith(env: Record<string, string>): Promise<GatewayProcess> {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await client.runTurn(sessionId, "hello");
  await fetch(`${gateway.url}/health`);
  await client.close();
  await gateway.end("SIGTERM");
  return gateway;
}

test("the collector gets the same metrics as /metrics, and the same log as standard output", async () => {
  const collector = await Collector.start();
  const { output } = await ranWith({ OTEL_EXPORTER_OTLP_ENDPOINT: collector.url });
  const lines = output.filter((line) => line.startsWith("{")).map((line) => JSON.parse(line) as Record<string, unknown>);
  expect(lines.length).toBeGreaterThan(1);
  expect(collector.logs).toEqual(lines.map(({ level, time: _time, msg, ...attributes }) => ({ severity: level, body: msg, attributes })));
  const { metrics } = collector;
  expect(metrics.get("diminuendo_turns_total")?.sum).toMatchObject({
    isMonotonic: true,
    dataPoints: [
      {
        asDouble: 1,
        attributes: [
          { key: "agent_type", value: { stringValue: "echo" } },
          { key: "outcome", value: { stringValue: "ok" } },
        ],
      },
    ],
  });
  expect(metrics.get("diminuendo_connections")?.gauge?.dataPoints).toMatchObject([{ asDouble: 0 }]);
  const [duration] = metrics.get("diminuendo_message_duration_seconds")?.histogram?.dataPoints ?? [];
  expect(duration?.bucketCounts).toHaveLength((duration?.explicitBounds?.length ?? 0) + 1);
  expect(duration?.bucketCounts?.reduce<number>((sum, count) => sum + Number(count), 0)).toBe(Number(duration?.count));
  const health = metrics
    .get("diminuendo_http_requests_total")
    ?.sum?.dataPoints.find(({ attributes }) => JSON.stringify(attributes).includes("health"));
  expect(health?.asDouble).toBe(1);
});

test("each signal uses its own address and settings, with the resource attributes", async () => {
  const collector = await Collector.start();
  const { output } = await ranWith({
    OTEL_EXPORTER_OTLP_ENDPOINT: "http://127.0.0.1:9",
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: `${collector.url}/my/traces`,
    OTEL_EXPORTER_OTLP_LOGS_ENDPOINT: collector.url,
    OTEL_EXPORTER_OTLP_LOGS_PROTOCOL: "http/protobuf",
    OTEL_EXPORTER_OTLP_COMPRESSION: "gzip",
    OTEL_EXPORTER_OTLP_HEADERS: "x-tenant=one%20two,x-key=shared",
    OTEL_EXPORTER_OTLP_LOGS_HEADERS: "x-key=own",
    OTEL_METRICS_EXPORTER: "none",
    OTEL_RESOURCE_ATTRIBUTES: "service.name=from-attributes,deployment.environment.name=blue%2Cgreen",
    OTEL_GO_X_EXEMPLAR: "true",
  });
  expect(collector.spans[0]?.resource).toMatchObject({ "service.name": "from-attributes", "deployment.environment.name": "blue,green" });
  const encoding = { "content-encoding": "gzip", "x-tenant": "one two" };
  expect(collector.at("/my/traces")[0]).toMatchObject({ type: "application/json", headers: { ...encoding, "x-key": "shared" } });
  expect(collector.at("/")[0]).toMatchObject({ type: "application/x-protobuf", headers: { ...encoding, "x-key": "own" } });
  expect(
    collector
      .at("/")
      .map(({ body }) => body)
      .join(),
  ).toContain("turn started");
  expect(output.join()).toContain('"variables":["OTEL_GO_X_EXEMPLAR"]');
});

test.each<[Record<string, string>, string[]]>([
  [{}, ["child", "root"]],
  [{ OTEL_TRACES_SAMPLER: "always_off" }, []],
  [{ OTEL_TRACES_SAMPLER: "always_on" }, ["child", "root", "unsampled"]],
  [{ OTEL_TRACES_SAMPLER: "parentbased_always_off" }, ["child"]],
  [{ OTEL_TRACES_SAMPLER: "traceidratio", OTEL_TRACES_SAMPLER_ARG: "0" }, []],
  [{ OTEL_TRACES_SAMPLER: "parentbased_traceidratio", OTEL_TRACES_SAMPLER_ARG: "0" }, ["child"]],
  [{ OTEL_PROPAGATORS: "none" }, ["child", "root", "unsampled"]],
  [{ OTEL_PROPAGATORS: "b3" }, ["child", "root"]],
])("with %j, the spans %j are sent, with truncated attributes", async (env, sent) => {
  const collector = await Collector.start();
  const problems: string[] = [];
  const all = { OTEL_TRACES_EXPORTER: "otlp", OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT: "3", ...env };
  const { otlp, serviceName } = readTelemetry(all, problems);
  expect(problems).toEqual([]);
  if (otlp === null) throw new Error("Nothing is sent.");
  vi.stubEnv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", collector.url);
  const { tracing } = await openOtlp({ config: otlp, serviceName, version: "1", metrics: new Metrics() });
  vi.unstubAllEnvs();
  const [traceId, spanId] = ["a".repeat(32), "b".repeat(16)];
  const headersOf = (flag: string) =>
    env["OTEL_PROPAGATORS"] === "b3" ? { b3: `${traceId}-${spanId}-${flag}` } : { traceparent: `00-${traceId}-${spanId}-0${flag}` };
  tracing.start("child", { word: "abcdef" }, headersOf("1")).end();
  tracing.start("unsampled", { word: "abcdef" }, headersOf("0")).end();
  tracing.start("root", { word: "abcdef" }).end();
  await tracing.close();
  expect(collector.spans.map(({ name }) => name).sort()).toEqual(sent);
  for (const { attributes } of collector.spans) expect(attributes).toEqual({ word: "abc" });
});

test("an unreadable certificate is reported with its variable", async () => {
  const { otlp } = readTelemetry({ OTEL_LOGS_EXPORTER: "otlp", OTEL_EXPORTER_OTLP_LOGS_CERTIFICATE: "/nowhere.pem" }, []);
  if (otlp === null) throw new Error("Nothing is sent.");
  const opening = openOtlp({ config: otlp, serviceName: "x", version: "1", metrics: new Metrics() });
  await expect(opening).rejects.toThrow("OTEL_EXPORTER_OTLP_LOGS_CERTIFICATE: cannot be read (ENOENT).");
});
