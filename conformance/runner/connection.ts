import { isDeepStrictEqual } from "node:util";
import type { Monitor, Violation } from "../monitors/monitor.ts";
import type { FrameFilter } from "../target/target.ts";
import type { Json, JsonObject } from "../trace/format.ts";
import { isObject, type Mismatch, match, type Variables } from "../trace/match.ts";
import { jsonOrText } from "../wire/body.ts";
import type { Incoming, Peer } from "../wire/peer.ts";
import { redact } from "./redact.ts";

/** Default timeout of each step. */
export const TIMEOUT_MS = 20_000;
/** Time for responses that are still due when a check ends. */
const LAST_RESPONSE_MS = 5000;

/** Returns true for frames to skip while waiting for another one. */
export type Ignore = (frame: JsonObject) => boolean;

/** A connection of a check. All frames sent and received on it pass the monitors. */
export class Connection {
  readonly peer: Peer;
  readonly #monitors: readonly Monitor[];
  readonly #ignore: Ignore;
  readonly #frameRule: string;
  readonly #filter: FrameFilter | undefined;
  /** All received frames. */
  readonly frames: JsonObject[] = [];
  /** Close code and reason, once the close has been read. */
  #ended: Extract<Incoming, { kind: "closed" }> | null = null;
  /** Frames that `nextFrom` has skipped. Later reads return them first. */
  readonly #kept: JsonObject[] = [];
  #refs = 0;

  /** @param frameRule requirement that is violated by a frame that is not a JSON object */
  constructor(peer: Peer, monitors: readonly Monitor[], ignore: Ignore, frameRule: string, filter?: FrameFilter) {
    this.peer = peer;
    this.#monitors = monitors;
    this.#ignore = ignore;
    this.#frameRule = frameRule;
    this.#filter = filter;
  }

  /** Sends a JSON value as a text frame. */
  send(message: Json): void {
    this.sendText(JSON.stringify(message), message);
  }

  /** Sends text. `message` is its parsed value, for the monitors; omit it for invalid messages. */
  sendText(text: string, message?: Json): void {
    const parsed = this.#filter === undefined ? null : (message ?? jsonOrText(text));
    if (isObject(parsed)) this.#filter?.sending(parsed);
    if (isObject(message)) for (const monitor of this.#monitors) monitor.sent?.(message);
    this.peer.send(text);
  }

  /** Returns the next frame that is not ignored. @throws RuleBroken if none arrives, or a monitor reports a violation */
  async next(rule: string, withinMs = TIMEOUT_MS): Promise<JsonObject> {
    const found = await this.poll(withinMs);
    if (found !== null) return found;
    throw this.#nothing(rule, withinMs);
  }

  /** Returns the next frame that matches a pattern, and keeps those before it for later reads. @throws RuleBroken if none arrives */
  async nextFrom(pattern: Json, rule: string, withinMs = TIMEOUT_MS): Promise<JsonObject> {
    const isWanted = (frame: JsonObject) => match(pattern, frame, new Map()).length === 0;
    const index = this.#kept.findIndex(isWanted);
    const [kept] = index < 0 ? [] : this.#kept.splice(index, 1);
    if (kept !== undefined) return kept;
    const deadline = performance.now() + withinMs;
    for (;;) {
      const frame = await this.#fresh(deadline - performance.now());
      if (frame === null) throw new RuleBroken({ ...this.#nothing(rule, withinMs).violation, expected: pattern });
      if (isWanted(frame)) return frame;
      this.#kept.push(frame);
    }
  }

  #nothing(rule: string, withinMs: number): RuleBroken {
    if (this.#ended !== null) {
      const { code, reason } = this.#ended;
      return new RuleBroken({ rule, what: "The connection closed while a frame was expected.", received: { code, reason } });
    }
    return new RuleBroken({ rule, what: `No frame arrived within ${withinMs} ms.`, received: this.frames.slice(-3) });
  }

  /** Returns the next frame that is not ignored; null on a timeout or if the connection has closed. @throws RuleBroken */
  async poll(withinMs: number): Promise<JsonObject | null> {
    return this.#kept.shift() ?? this.#fresh(withinMs);
  }

  /** Like `poll`, but ignores the frames kept by `nextFrom`. */
  async #fresh(withinMs: number): Promise<JsonObject | null> {
    const deadline = performance.now() + withinMs;
    for (;;) {
      if (this.#ended !== null) return null;
      const incoming = await this.peer.next(Math.max(0, deadline - performance.now()));
      if (incoming === undefined) return null;
      if (incoming.kind === "closed") {
        this.#ended = incoming;
        return null;
      }
      if (incoming.kind === "frame" && isObject(incoming.frame) && this.#filter?.isForeign(incoming.frame)) continue;
      const frame = this.#look(incoming);
      if (!this.#ignore(frame)) return frame;
    }
  }

  /** Waits until the connection closes and returns the close code. Skips frames that arrive before. @throws RuleBroken on a timeout */
  async closed(rule: string, withinMs = TIMEOUT_MS): Promise<{ code: number; reason: string }> {
    const deadline = performance.now() + withinMs;
    while (this.#ended === null) {
      const rest = deadline - performance.now();
      if (rest <= 0) throw new RuleBroken({ rule, what: `The connection was not closed within ${withinMs} ms.` });
      await this.poll(rest);
    }
    return { code: this.#ended.code, reason: this.#ended.reason };
  }

  /** Destroys the connection. The filter first gets the responses that name the sessions which the check has created. */
  async end(): Promise<void> {
    const deadline = performance.now() + LAST_RESPONSE_MS;
    while (this.#ended === null && this.#filter?.isWaiting()) {
      const incoming = await this.peer.next(deadline - performance.now());
      if (incoming === undefined || incoming.kind === "closed") break;
      if (incoming.kind === "frame" && isObject(incoming.frame)) this.#filter.isForeign(incoming.frame);
    }
    this.peer.cut();
  }

  /** True once the close of the connection has been read. */
  get isClosed(): boolean {
    return this.#ended !== null;
  }

  /** Reads the next frame, which must match. @throws RuleBroken */
  async receive(expected: Json, rule: string, variables: Variables = new Map(), withinMs?: number): Promise<JsonObject> {
    const frame = await this.next(rule, withinMs);
    verifyMatch(expected, frame, rule, variables);
    return frame;
  }

  /** Skips frames until one matches. @throws RuleBroken if none does */
  async until(expected: Json, rule: string, variables: Variables = new Map(), withinMs = TIMEOUT_MS): Promise<JsonObject> {
    const deadline = performance.now() + withinMs;
    const seen: JsonObject[] = [];
    for (;;) {
      const frame = await this.poll(Math.max(0, deadline - performance.now()));
      if (frame === null) {
        const what =
          this.#ended === null
            ? `No matching frame arrived within ${withinMs} ms.`
            : "The connection closed before a matching frame arrived.";
        throw new RuleBroken({ rule, what, expected, received: seen.slice(-5) });
      }
      if (match(expected, frame, variables).length === 0) return frame;
      seen.push(frame);
    }
  }

  /** Sends a message with a new `ref`, and resolves with its reply or error. Skips other frames. @throws RuleBroken */
  async ask(message: JsonObject, rule: string, withinMs?: number): Promise<JsonObject> {
    this.#refs += 1;
    const ref = `q${this.#refs}`;
    this.send({ ...message, ref });
    return this.until({ ref }, rule, new Map(), withinMs);
  }

  /** Calls a JSON-RPC method, and resolves with the whole response. Skips other frames. @throws RuleBroken */
  async callMethod(method: string, params: Json, rule: string, withinMs?: number): Promise<JsonObject> {
    this.#refs += 1;
    const id = `q${this.#refs}`;
    this.send({ jsonrpc: "2.0", id, method, params });
    return this.until({ id }, rule, new Map(), withinMs);
  }

  #look(incoming: Exclude<Incoming, { kind: "closed" }>): JsonObject {
    if (incoming.kind === "garbage" || !isObject(incoming.frame)) {
      const received = incoming.kind === "garbage" ? incoming.text.slice(0, 200) : incoming.frame;
      throw new RuleBroken({ rule: this.#frameRule, what: "The frame is not a JSON object.", received });
    }
    const { frame } = incoming;
    const shown = this.#filter?.shown(frame) ?? frame;
    this.frames.push(shown);
    const [violation] = this.#monitors.flatMap((monitor): Violation[] => monitor.received(frame));
    if (violation !== undefined) throw new RuleBroken(violation);
    return shown;
  }
}

/** Compares a value with a pattern. @throws RuleBroken with the first difference */
export function verifyMatch(expected: Json, received: Json | undefined, rule: string, variables: Variables = new Map()): void {
  const [first, ...more] = match(expected, received, variables);
  if (first === undefined) return;
  throw new RuleBroken({ rule, what: describe(first, more.length), expected, received });
}

function describe({ path, expected, received }: Mismatch, more: number): string {
  const where = path === "" ? "It" : path;
  const rest = more === 0 ? "" : `, and ${more} more differ`;
  return `${where} is ${received === undefined ? "missing" : short(received)}, not ${short(expected)}${rest}.`;
}

/** Formats a value for a sentence of a report. */
export function short(value: unknown): string {
  const text = JSON.stringify(redact(value));
  return text.length > 120 ? `${text.slice(0, 117)}…` : text;
}

/** Checks that two values are equal. @throws RuleBroken */
export function verifyEqual(received: unknown, expected: unknown, rule: string, what: string): void {
  if (!isDeepStrictEqual(received, expected)) throw new RuleBroken({ rule, what, expected, received });
}

/** Checks a condition. @throws RuleBroken */
export function verify(holds: boolean, rule: string, what: string, received?: unknown): asserts holds {
  if (!holds) throw new RuleBroken({ rule, what, received });
}

/** Calls a method and resolves with its result. @throws RuleBroken if the call fails */
export async function callForResult(
  connection: Connection,
  method: string,
  params: Json,
  rule: string,
  withinMs?: number,
): Promise<JsonObject> {
  const { result, error } = await connection.callMethod(method, params, rule, withinMs);
  if (!isObject(result)) throw new RuleBroken({ rule, what: `\`${method}\` failed.`, expected: "a result", received: error ?? null });
  return result;
}

/** Returns the error code in a response; null for a result. */
export function rpcErrorCode({ error }: JsonObject): string | null {
  return isObject(error) && isObject(error["data"]) ? String(error["data"]["code"]) : null;
}

/** The server violated a requirement. */
export class RuleBroken extends Error {
  override readonly name = "RuleBroken";
  readonly violation: Violation;
  /** Position in the trace, as `path:line`. */
  readonly place: string | undefined;

  constructor(violation: Violation, place?: string) {
    super(violation.what);
    this.violation = violation;
    this.place = place;
  }
}
