import { AcpSchema } from "../monitors/acp-schema.ts";
import { Correlation } from "../monitors/correlation.ts";
import { Greeting, LogOrder, StateTransitions, TurnOrder } from "../monitors/event-order.ts";
import { EventShape } from "../monitors/event-shape.ts";
import type { Monitor } from "../monitors/monitor.ts";
import { findOperation, type RestRules, restViolations } from "../monitors/rest-shape.ts";
import { RpcShape } from "../monitors/rpc-shape.ts";
import { StreamShape } from "../monitors/stream-shape.ts";
import { Schemas } from "../spec/schemas.ts";
import { type Spec, socketName } from "../spec/spec.ts";
import type { Outgoing, TargetServers } from "../target/target.ts";
import type { Caller, OpenStep, RequestStep, ServiceName } from "../trace/format.ts";
import { call, openEventStream } from "../wire/http.ts";
import type { HttpResponse, Peer } from "../wire/peer.ts";
import { openSocket } from "../wire/socket.ts";
import { Connection, type Ignore, RuleBroken } from "./connection.ts";

const NOTHING_IGNORED: Ignore = ({ type }) => type === "heartbeat";

/** Requirements to report for invalid HTTP responses. */
const REST_RULES: Readonly<Record<ServiceName, RestRules>> = {
  gateway: { shape: "REST-SHAPE-1", error: "REST-ERROR-1", errorMedia: "application/problem+json" },
  concordance: { shape: "CC-SHAPE-1", error: "CC-ERROR-1", errorMedia: "application/json" },
};

/** Requirement violated by a frame that is not a JSON object, by the name of the socket. */
const FRAME_RULES: Readonly<Record<string, string>> = { ws: "WS-FRAME-7", acp: "ACP-SCHEMA-1", stream: "CC-SHAPE-1" };

/** Context of a check: opens connections, sends requests, and provides the spec. */
export class CheckContext {
  /** Scheme of the last request: `http` or `https`. */
  lastScheme = "http";
  readonly spec: Spec;
  readonly servers: TargetServers;
  readonly limits: ReadonlyMap<string, number>;
  /** Limit of what the check has shown, for the report. */
  note: string | undefined;
  readonly #schemas: ProtocolSchemas;
  readonly #connections: Connection[] = [];
  #hasEnded = false;

  constructor(spec: Spec, servers: TargetServers, profile: string, schemas: ProtocolSchemas) {
    this.spec = spec;
    this.servers = servers;
    this.limits = spec.limits(profile);
    this.#schemas = schemas;
  }

  /** Returns a limit of the spec. @throws Error if it does not exist */
  limit(name: string): number {
    const value = this.limits.get(name);
    if (value === undefined) throw new Error(`The spec has no limit "${name}".`);
    return value;
  }

  /** Opens a connection. @throws RuleBroken if the server rejects it */
  async open(step: OpenStep, rule: string, ignore: Ignore = NOTHING_IGNORED): Promise<Connection> {
    const opened = await this.tryOpen(step, ignore);
    if (opened instanceof Connection) return opened;
    throw new RuleBroken({ rule, what: `${step.path} rejected the connection.`, expected: "a connection", received: opened });
  }

  /** Opens a connection. Resolves with the HTTP response if the server rejects it. */
  async tryOpen(step: OpenStep, ignore: Ignore = NOTHING_IGNORED): Promise<Connection | HttpResponse> {
    const { service = "gateway", path } = step;
    const url = `${await this.servers.url(service, step.node)}${path}`;
    const headers = { ...(await this.#authorization(step, service)), ...step.headers };
    const { localAddress } = this.servers;
    const own = localAddress === undefined ? {} : { localAddress };
    const filter = this.#filterOf(service)?.open({ method: "GET", path, headers }, step.sse ? null : (step.offer ?? []));
    const opened: Peer | HttpResponse = step.sse
      ? await openEventStream({ url, method: "GET", headers, ...own })
      : await openSocket({ url, headers, offer: step.offer ?? [], ...own });
    if ("status" in opened) return opened;
    const name = step.sse ? "" : socketName(this.spec[service], path);
    const { gateway } = this.spec;
    const monitors = step.sse
      ? [new StreamShape(gateway, this.#schemas.gateway, findOperation(gateway, "GET", path))]
      : this.#monitors(name);
    const connection = new Connection(opened, monitors, ignore, FRAME_RULES[name] ?? REST_RULES[service].shape, filter);
    this.#connections.push(connection);
    // A check that opens several connections at once ends with the first failure.
    if (this.#hasEnded) opened.cut();
    return connection;
  }

  /** Opens an authenticated connection to `/ws` and reads its greeting. @throws RuleBroken */
  async connect(as = "owner", ignore?: Ignore): Promise<Connection> {
    const connection = await this.open({ path: "/ws", as }, "WS-AUTH-1", ignore);
    await connection.until({ type: "authenticated" }, "WS-AUTH-1");
    return connection;
  }

  /** Sends a request, and checks the response against the spec of its endpoint. @throws RuleBroken */
  async request(step: RequestStep): Promise<HttpResponse> {
    const { service = "gateway", method, path, body, text } = step;
    const url = `${await this.servers.url(service, step.node)}${path}`;
    this.lastScheme = url.slice(0, url.indexOf(":"));
    const isJson = body !== undefined;
    const headers = {
      ...(isJson ? { "content-type": "application/json" } : {}),
      ...(await this.#authorization(step, service)),
      ...step.headers,
    };
    const content = isJson ? JSON.stringify(body) : text;
    const { localAddress } = this.servers;
    const send = async (outgoing: Outgoing) => {
      const answer = await call({ ...outgoing, url, ...(localAddress === undefined ? {} : { localAddress }) });
      const [violation] = restViolations(this.spec[service], this.#schemas[service], REST_RULES[service], { method, path }, answer);
      if (violation !== undefined) throw new RuleBroken(violation);
      return answer;
    };
    const outgoing = { method, path, headers, ...(content === undefined ? {} : { body: content }) };
    return this.#filterOf(service)?.request(outgoing, send) ?? send(outgoing);
  }

  /** Destroys all open connections. */
  async end(): Promise<void> {
    this.#hasEnded = true;
    await Promise.all(this.#connections.map((connection) => connection.end()));
  }

  #filterOf(service: ServiceName): TargetServers["filter"] {
    return service === "gateway" ? this.servers.filter : undefined;
  }

  async #authorization({ as }: Caller, service: ServiceName): Promise<Record<string, string>> {
    if (as === null) return {};
    return { authorization: `Bearer ${await this.servers.token(as ?? (service === "gateway" ? "owner" : "full"), service)}` };
  }

  #monitors(socket: string): Monitor[] {
    const { gateway, concordance } = this.spec;
    switch (socket) {
      case "ws":
        return [
          new EventShape(gateway, this.#schemas.gateway),
          new Correlation(gateway),
          new Greeting(),
          new LogOrder(gateway),
          new TurnOrder(),
          new StateTransitions(gateway),
        ];
      case "acp": {
        const rules = { correlation: "ACP-RPC-2", shape: "ACP-CONFIG-11", error: "ACP-RPC-1", words: "ACP-RPC-1" };
        return [new RpcShape(gateway, this.#schemas.gateway, rules), new AcpSchema(gateway)];
      }
      case "stream": {
        const rules = { correlation: "CC-STREAM-3", shape: "CC-SHAPE-1", error: "CC-STREAM-2", words: "CC-ERROR-1" };
        return [new RpcShape(concordance, this.#schemas.concordance, rules)];
      }
      default:
        return [];
    }
  }
}

/** Validators of both protocols. */
export interface ProtocolSchemas {
  gateway: Schemas;
  concordance: Schemas;
}

const known = new WeakMap<Spec, ProtocolSchemas>();

/** Returns the validators of a spec. They are cached, since compiling them is slow. */
export function schemasOf(spec: Spec): ProtocolSchemas {
  const schemas = known.get(spec) ?? { gateway: new Schemas(spec.gateway), concordance: new Schemas(spec.concordance) };
  known.set(spec, schemas);
  return schemas;
}
