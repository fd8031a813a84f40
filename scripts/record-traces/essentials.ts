import { randomUUID } from "node:crypto";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { findOperation } from "../../conformance/monitors/rest-shape.ts";
import type { Observed } from "../../conformance/record/relay/recording.ts";
import type { Json, JsonObject } from "../../conformance/trace/format.ts";
import { isObject, match, objectMembers } from "../../conformance/trace/match.ts";
import { jsonOrText } from "../../conformance/wire/body.ts";

/*
 * Reduces a recording of REST to what its client relies on, because the rest depends on timing. A response keeps
 * its status, and the values that the client has written, awaits, or sends later. The monitors check the shape of the others.
 */

/** A pattern that the client awaits in the responses of an endpoint, such as `Exports.read`. */
export interface AwaitedResponse {
  readonly endpoint: string;
  readonly pattern: Json;
}

/** The endpoint whose response a client follows as a stream. */
export const EVENT_STREAM = "Sessions.events";

/** Matches IDs, hashes and secrets. */
const OPAQUE = /^[\w.~-]{8,}$/;
const MIN_SECRET_LENGTH = 16;
const ACCEPTED = 202;
/** On a busy machine, a landing with a task, its tests and a review takes more than a minute. */
export const POLL_LIMIT_MS = 180_000;
const TURN_EVENTS: readonly unknown[] = ["turn_started", "turn_complete"];

/** Reduces the responses, and keeps only the last request of each poll. */
export function essentialObservations(
  protocol: ProtocolModel,
  observed: readonly Observed[],
  awaited: readonly AwaitedResponse[],
): Observed[] {
  const requests = observed.map((one) => (one.kind === "request" ? `${one.method} ${one.path} ${one.body}` : ""));
  const written: string[] = [];
  const issued = new Set<string>();
  const kept = observed.flatMap((one, index): Observed[] => {
    if (one.kind === "received") {
      const frame = essentialEvent(one.frame, awaited);
      return frame === undefined ? [] : [{ ...one, frame }];
    }
    if (one.kind !== "request") return [one];
    if ((one.method === "GET" || one.answer.status === ACCEPTED) && requests[index + 1] === requests[index]) return [];
    written.push(...fieldsOf(jsonOrText(Buffer.from(one.body))));
    const expected = [...written, ...fieldsOf(patternsFor(protocol, one, awaited))];
    const body = filtered(one.answer.body, (name, value) => {
      const isOpaque = typeof value === "string" && OPAQUE.test(value) && (name === "id" || value.length >= MIN_SECRET_LENGTH);
      const firstUse = isOpaque ? requests.findIndex((request) => request.includes(value)) : -1;
      if (firstUse <= index) return expected.includes(`${name}=${value}`) || (name === "id" && firstUse >= 0);
      const isNew = !issued.has(String(value));
      issued.add(String(value));
      return isNew;
    });
    const headers = { "content-type": one.answer.headers["content-type"] ?? "" };
    return [{ ...one, answer: { ...one.answer, headers, body: body ?? null } }];
  });
  // The recorder makes a variable of each UUID.
  return JSON.parse(issued.values().reduce((text, value) => text.replaceAll(value, randomUUID()), JSON.stringify(kept)));
}

/** Lets a step pass over the omitted frames. */
export function passingStep(step: JsonObject): JsonObject {
  const { receive, from: _from, ...rest } = step;
  return receive === undefined ? step : { ...rest, until: receive };
}

/** Lets a step pass over the omitted items of lists, and poll as the client did. */
export function essentialStep(protocol: ProtocolModel, step: JsonObject, awaited: readonly AwaitedResponse[]): JsonObject {
  const { request, answer } = step;
  if (!isObject(request)) return step;
  const polls = request["method"] === "GET" && patternsFor(protocol, { method: "GET", path: String(request["path"]) }, awaited).length > 0;
  const relaxed = JSON.parse(JSON.stringify(answer), (name, value) => {
    if (name === "$is" && value === "uuid") return "text";
    return Array.isArray(value) ? { $has: [...new Map(value.map((item) => [JSON.stringify(item), item])).values()] } : value;
  });
  return { ...step, answer: relaxed, ...(polls && { eventually: true, within: POLL_LIMIT_MS }) };
}

/** Keeps the scalar fields that pass a test, at any depth. Returns undefined if none does. */
export function filtered(value: Json, keeps: (name: string, value: Json) => boolean, name = ""): Json | undefined {
  if (typeof value !== "object" || value === null) return keeps(name, value) ? value : undefined;
  const entries = Object.entries(value).flatMap(([key, one]): [string, Json][] => {
    const kept = filtered(one, keeps, Array.isArray(value) ? name : key);
    return kept === undefined ? [] : [[key, kept]];
  });
  if (entries.length === 0) return undefined;
  return Array.isArray(value) ? entries.map(([, one]) => one) : Object.fromEntries(entries);
}

/** Keeps the events of a stream that the client awaits, or else the start and the end of turns. */
function essentialEvent(frame: Json, awaited: readonly AwaitedResponse[]): Json | undefined {
  const { event = null, data } = objectMembers(frame);
  const patterns = awaited.filter(({ endpoint }) => endpoint === EVENT_STREAM).map(({ pattern }) => pattern);
  if (patterns.length === 0)
    return TURN_EVENTS.includes(event) ? filtered(frame, (name) => ["event", "text", "finalText"].includes(name)) : undefined;
  const expected = fieldsOf(patterns.filter((pattern) => match(pattern, data, new Map()).length === 0));
  return expected.length === 0 ? undefined : filtered(frame, (name, value) => name === "event" || expected.includes(`${name}=${value}`));
}

/** Lists the scalar fields at any depth as `name=value`. */
function fieldsOf(value: Json, name = ""): string[] {
  if (Array.isArray(value)) return value.flatMap((one) => fieldsOf(one, name));
  return isObject(value) ? Object.entries(value).flatMap(([key, one]) => fieldsOf(one, key)) : [`${name}=${value}`];
}

function patternsFor(
  protocol: ProtocolModel,
  { method, path }: { method: string; path: string },
  awaited: readonly AwaitedResponse[],
): Json[] {
  const operation = findOperation(protocol, method, path);
  return awaited.filter(({ endpoint }) => endpoint === `${operation?.resource}.${operation?.name}`).map(({ pattern }) => pattern);
}
