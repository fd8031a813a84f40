import { setTimeout as delay } from "node:timers/promises";
import { CORE_PROFILE } from "../../spec/core/profile.ts";
import { createFolder } from "../target/repository-folder.ts";
import { MissingPrerequisite } from "../target/target.ts";
import { expand, limitOf, padded } from "../trace/expand.ts";
import type { Json, JsonObject, ServiceName, Step, Trace } from "../trace/format.ts";
import { isObject, match, type Variables, valueAt } from "../trace/match.ts";
import type { Check } from "./check.ts";
import type { CheckContext } from "./check-context.ts";
import { Connection, type Ignore, RuleBroken, TIMEOUT_MS, verifyMatch } from "./connection.ts";

const POLL_MS = 50;
/** Finds a pattern for the role or the permissions of an owner. */
const EXPECTS_OWNER = /"role":"owner"|"permissions":\{"\$has"/;
/** Finds a pattern that holds only if clients have to authenticate. */
const EXPECTS_AUTHENTICATION = /"requiresAuth":true|"logout"/;

/** Creates a check that replays a trace step by step. */
export function traceCheck(trace: Trace): Check {
  const { trace: about, covers, env, restarts, nodes, waits, recordedWith } = trace.header;
  const steps = JSON.stringify(trace.steps);
  return {
    id: trace.id,
    covers,
    about,
    needs: {
      ...(trace.profile === CORE_PROFILE ? { core: true } : {}),
      ...(env ? { env } : {}),
      ...(restarts ? { restarts } : {}),
      ...(nodes ? { nodes } : {}),
      ...(EXPECTS_OWNER.test(steps) ? { fullOwner: true } : {}),
      ...(EXPECTS_AUTHENTICATION.test(steps) ? { authentication: true } : {}),
    },
    ...(waits ? { waits } : {}),
    isTrace: true,
    ...(recordedWith ? { recordedWith } : {}),
    run: (context) => new Replay(trace, context).run(),
  };
}

/** Replay of a trace against a server. */
class Replay {
  readonly #trace: Trace;
  readonly #scene: CheckContext;
  readonly #connections = new Map<string, Connection>();
  readonly #variables: Variables;
  /** Server addressed by steps without `service`. */
  readonly #service: ServiceName;

  constructor(trace: Trace, context: CheckContext) {
    this.#trace = trace;
    this.#service = trace.profile === "concordance" ? "concordance" : "gateway";
    this.#scene = context;
    this.#variables = new Map(Object.entries(context.servers.names));
  }

  async run(): Promise<void> {
    if (JSON.stringify(this.#trace.steps).includes("{repositoryFolder}"))
      this.#variables.set("repositoryFolder", await createFolder(this.#scene));
    for (const { line, step } of this.#trace.steps) {
      try {
        await this.#step(step);
      } catch (error) {
        if (error instanceof RuleBroken) throw new RuleBroken(error.violation, `${this.#trace.id}.ndjson:${line}`);
        if (error instanceof MissingPrerequisite) throw error;
        if (error instanceof Error) error.message = `${this.#trace.id}.ndjson:${line}: ${error.message}`;
        throw error;
      }
    }
  }

  async #step(step: Step): Promise<void> {
    const rule = step.rule ?? this.#trace.header.covers[0] ?? "";
    if ("request" in step) return this.#request(step, rule);
    if ("server" in step) return this.#scene.servers.control(step.server, step.service ?? this.#service, step.node);
    if ("set" in step) {
      for (const [name, value] of Object.entries(step.set)) this.#variables.set(name, this.#expand(value));
      return;
    }
    if ("open" in step) return this.#open(step, rule);
    const line = this.#connections.get(step.on);
    if (line === undefined) throw new Error(`No connection named "${step.on}".`);
    await this.#onConnection(line, step, rule);
  }

  async #open(step: Extract<Step, { open: unknown }>, rule: string): Promise<void> {
    const opening = this.#expand(step.open as unknown as Json) as unknown as typeof step.open;
    const offer = await Promise.all((opening.offer ?? []).map((one) => this.#tokenIn(one)));
    const opened = await this.#scene.tryOpen({ service: this.#service, ...opening, ...(opening.offer ? { offer } : {}) }, this.#ignore);
    if (opened instanceof Connection) {
      if (step.refused !== undefined) throw new RuleBroken({ rule, what: "The connection was accepted.", expected: step.refused });
      this.#connections.set(step.on, opened);
      const { subprotocol, headers } = opened.peer;
      if (opening.answer !== undefined) this.#verify(opening.answer, { subprotocol, headers }, rule);
      return;
    }
    if (step.refused === undefined) {
      throw new RuleBroken({ rule, what: "The connection was rejected.", expected: "a connection", received: opened });
    }
    this.#verify(step.refused, opened as unknown as Json, rule);
  }

  async #onConnection(
    line: Connection,
    step: Exclude<Step, { request: unknown } | { server: unknown } | { set: unknown } | { open: unknown }>,
    rule: string,
  ) {
    const within = step.within ?? TIMEOUT_MS;
    if ("send" in step) return this.#send(line, step);
    if ("sendText" in step) return line.sendText(String(this.#expand(step.sendText)));
    if ("sendBinary" in step) return line.peer.sendBinary(Buffer.from(step.sendBinary, "base64"));
    if ("receive" in step) return void this.#verify(step.receive, await this.#next(line, step, rule, within), rule);
    if ("unordered" in step) return this.#unordered(line, step.unordered, rule, within);
    if ("repeat" in step) return this.#repeat(line, step, rule, within);
    if ("until" in step) return void (await line.until(this.#expand(step.until), rule, this.#variables, within));
    if ("silent" in step) return this.#silent(line, rule);
    if ("close" in step) return line.peer.close(step.close);
    verifyMatch(this.#expand(step.closed), { ...(await line.closed(rule, within)) }, rule, this.#variables);
  }

  async #send(line: Connection, step: Extract<Step, { send: unknown }>): Promise<void> {
    const { send, size, times = 1 } = step;
    for (let count = 1; count <= times; count += 1) {
      this.#variables.set("count", String(count));
      const frame = await this.#withTokens(this.#expand(send));
      if (size === undefined) line.send(frame);
      else line.sendText(padded(frame as JsonObject, limitOf(size, this.#scene.limits)), frame);
    }
  }

  /** Matches the next frames against the patterns, in any order. */
  async #unordered(line: Connection, patterns: readonly Json[], rule: string, within: number): Promise<void> {
    const left = [...patterns];
    while (left.length > 0) {
      const frame = await line.next(rule, within);
      const index = left.findIndex((pattern) => match(this.#expand(pattern), frame, this.#variables).length === 0);
      if (index < 0) throw new RuleBroken({ rule, what: "The frame matches none of the expected ones.", expected: left, received: frame });
      left.splice(index, 1);
    }
  }

  /** Reads frames of one kind until their texts add up to the expected whole. */
  async #repeat(line: Connection, step: Extract<Step, { repeat: unknown }>, rule: string, within: number): Promise<void> {
    const joined = Object.entries(step.joined ?? {}).map(([name, text]) => ({ name, whole: this.#expand(text), got: "" }));
    do {
      const frame = await this.#next(line, step, rule, within);
      this.#verify(step.repeat, frame, rule);
      for (const one of joined) {
        one.got += String(valueAt(frame, one.name.startsWith("/") ? one.name : `/${one.name}`));
        if (typeof one.whole === "string" && !one.whole.startsWith(one.got)) {
          throw new RuleBroken({ rule, what: `${one.name} does not add up to the expected text.`, expected: one.whole, received: one.got });
        }
      }
    } while (joined.some(({ whole, got }) => match(whole, got, this.#variables).length > 0));
  }

  /** Returns the next frame; with `from` the next one that matches it, and keeps the others for later steps. */
  #next(line: Connection, { from }: { from?: Json }, rule: string, within: number): Promise<JsonObject> {
    return from === undefined ? line.next(rule, within) : line.nextFrom(this.#expand(from), rule, within);
  }

  /** Checks that nothing arrives before the reply to a request sent now. */
  async #silent(line: Connection, rule: string): Promise<void> {
    const ref = `silent-${line.frames.length}`;
    const isRpc = line.frames.some((frame) => frame["jsonrpc"] !== undefined);
    line.send(isRpc ? { jsonrpc: "2.0", id: ref, method: "conformance/unknown" } : { type: "ping", ref });
    await line.receive(isRpc ? { id: ref } : { type: "pong", ref }, rule, this.#variables);
  }

  async #request(step: Extract<Step, { request: unknown }>, rule: string): Promise<void> {
    const deadline = performance.now() + (step.within ?? TIMEOUT_MS);
    for (;;) {
      const request = this.#expand(step.request as unknown as Json) as unknown as typeof step.request;
      const answer = (await this.#scene.request({ service: this.#service, ...request })) as unknown as Json;
      this.#variables.set("scheme", this.#scene.lastScheme);
      const expected = this.#expand(step.answer);
      if (!step.eventually || performance.now() > deadline || match(expected, answer, this.#variables).length === 0) {
        return this.#verify(step.answer, answer, rule);
      }
      await delay(POLL_MS);
    }
  }

  #verify(expected: Json, received: Json, rule: string): void {
    verifyMatch(this.#expand(expected), received, rule, this.#variables);
  }

  #expand(value: Json): Json {
    return expand(value, this.#variables, this.#scene.limits);
  }

  /** Replaces `{"$token": "owner"}` by the token of the identity. */
  async #withTokens(value: Json): Promise<Json> {
    if (Array.isArray(value)) return Promise.all(value.map((one) => this.#withTokens(one)));
    if (!isObject(value)) return value;
    if (typeof value["$token"] === "string") return this.#scene.servers.token(value["$token"], "gateway");
    const entries = Object.entries(value).map(async ([name, one]): Promise<[string, Json]> => [name, await this.#withTokens(one)]);
    return Object.fromEntries(await Promise.all(entries));
  }

  /** Replaces `{token:owner}` in an offered subprotocol by the token of the identity. */
  async #tokenIn(text: string): Promise<string> {
    const name = /\{token:([\w-]+)\}/.exec(text)?.[1];
    return name === undefined ? text : text.replace(`{token:${name}}`, await this.#scene.servers.token(name, "gateway"));
  }

  /** Ignores the types named in the header, and heartbeats unless the list is empty. */
  readonly #ignore: Ignore = ({ type }) => {
    const { ignore = ["heartbeat"] } = this.#trace.header;
    return ignore.includes(String(type)) || (type === "heartbeat" && ignore.length > 0);
  };
}
