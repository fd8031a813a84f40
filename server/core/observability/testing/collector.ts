import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { onTestFinished } from "vitest";

export type Attributes = Record<string, unknown>;

/** A span received by the collector. */
export interface ReceivedSpan {
  resource: Attributes;
  name: string;
  kind: number;
  traceId: string;
  spanId: string;
  parentSpanId: string | undefined;
  /** Milliseconds. */
  durationMs: number;
  /** 0 if unset, 2 for an error. */
  status: number;
  attributes: Attributes;
}

/** A log record received by the collector. */
export interface ReceivedLog {
  severity: string;
  body: unknown;
  attributes: Attributes;
}

/** The parts of OTLP/JSON that the tests use. */
interface OtlpAttribute {
  key: string;
  value: { stringValue?: string; intValue?: number | string; doubleValue?: number; boolValue?: boolean };
}
interface OtlpSpan {
  name: string;
  kind: number;
  traceId: string;
  spanId: string;
  parentSpanId?: string;
  startTimeUnixNano: string;
  endTimeUnixNano: string;
  status?: { code?: number };
  attributes: OtlpAttribute[];
}
interface OtlpLog {
  severityText: string;
  body: OtlpAttribute["value"];
  attributes: OtlpAttribute[];
}
interface OtlpPoint {
  attributes: OtlpAttribute[];
  asDouble?: number;
  asInt?: number | string;
  count?: number | string;
  sum?: number;
  bucketCounts?: (number | string)[];
  explicitBounds?: number[];
}
interface OtlpMetric {
  name: string;
  sum?: { dataPoints: OtlpPoint[]; isMonotonic: boolean };
  gauge?: { dataPoints: OtlpPoint[] };
  histogram?: { dataPoints: OtlpPoint[] };
}
interface OtlpBody {
  resourceSpans?: { resource: { attributes: OtlpAttribute[] }; scopeSpans: { spans: OtlpSpan[] }[] }[];
  resourceLogs?: { scopeLogs: { logRecords: OtlpLog[] }[] }[];
  resourceMetrics?: { scopeMetrics: { metrics: OtlpMetric[] }[] }[];
}

interface ReceivedRequest {
  method: string | undefined;
  url: string | undefined;
  type: string | undefined;
  headers: IncomingHttpHeaders;
  body: string;
}

export type Answer = (response: ServerResponse) => void;
const accept: Answer = (response) => response.writeHead(200, { "content-type": "application/json" }).end("{}");

/** OpenTelemetry collector on a loopback port. It stops at the end of the test. */
export class Collector {
  readonly requests: ReceivedRequest[] = [];
  readonly #server: Server;
  readonly #answer: Answer;

  private constructor(server: Server, answer: Answer) {
    this.#server = server;
    this.#answer = answer;
    server.on("request", (request, response) => void this.#take(request, response));
  }

  static async start(answer: Answer = accept): Promise<Collector> {
    const server = createServer();
    await once(server.listen(0, "127.0.0.1"), "listening");
    const collector = new Collector(server, answer);
    onTestFinished(() => collector.stop());
    return collector;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  get spans(): ReceivedSpan[] {
    return this.#bodies.flatMap(({ resourceSpans = [] }) =>
      resourceSpans.flatMap(({ resource, scopeSpans }) =>
        scopeSpans.flatMap(({ spans }) => spans.map((span) => received(span, attributesOf(resource.attributes)))),
      ),
    );
  }

  get logs(): ReceivedLog[] {
    const records = this.#bodies.flatMap(({ resourceLogs = [] }) =>
      resourceLogs.flatMap(({ scopeLogs }) => scopeLogs.flatMap(({ logRecords }) => logRecords)),
    );
    return records.map(({ severityText, body, attributes }) => ({
      severity: severityText,
      body: plainValue(body),
      attributes: attributesOf(attributes),
    }));
  }

  /** Latest values by metric. */
  get metrics(): ReadonlyMap<string, OtlpMetric> {
    const metrics = this.#bodies.flatMap(({ resourceMetrics = [] }) =>
      resourceMetrics.flatMap(({ scopeMetrics }) => scopeMetrics.flatMap((scope) => scope.metrics)),
    );
    return new Map(metrics.map((metric) => [metric.name, metric]));
  }

  /** Returns the spans with a name. */
  named(name: string): ReceivedSpan[] {
    return this.spans.filter((span) => span.name === name);
  }

  /** Returns the requests to a path. */
  at(path: string): ReceivedRequest[] {
    return this.requests.filter(({ url }) => url === path);
  }

  /** Waits for a request to a path. */
  async heard(path: string): Promise<void> {
    while (this.at(path).length === 0) await once(this.#server, "taken");
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  get #bodies(): OtlpBody[] {
    return this.requests.filter(({ type }) => type === "application/json").map(({ body }) => JSON.parse(body) as OtlpBody);
  }

  async #take(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method, url, headers } = request;
    const bytes = await buffer(request);
    const body = (headers["content-encoding"] === "gzip" ? gunzipSync(bytes) : bytes).toString();
    this.requests.push({ method, url, type: headers["content-type"], headers, body });
    this.#server.emit("taken");
    this.#answer(response);
  }
}

function received(span: OtlpSpan, resource: Attributes): ReceivedSpan {
  const { name, kind, traceId, spanId, parentSpanId, startTimeUnixNano, endTimeUnixNano, status, attributes } = span;
  return {
    resource,
    name,
    kind,
    traceId,
    spanId,
    parentSpanId,
    durationMs: Number(BigInt(endTimeUnixNano) - BigInt(startTimeUnixNano)) / 1e6,
    status: status?.code ?? 0,
    attributes: attributesOf(attributes),
  };
}

function attributesOf(attributes: readonly OtlpAttribute[]): Attributes {
  return Object.fromEntries(attributes.map(({ key, value }) => [key, plainValue(value)]));
}

function plainValue({ stringValue, intValue, doubleValue, boolValue }: OtlpAttribute["value"]): unknown {
  return stringValue ?? intValue ?? doubleValue ?? boolValue;
}
