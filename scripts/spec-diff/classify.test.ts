import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { type ChangeKind, KINDS } from "./change.ts";
import { type Sample, sample } from "./sample.ts";
import { found, inType, message, openapi } from "./testing/edits.ts";
import { ENDPOINT_CASES } from "./testing/endpoint-cases.ts";
import { PROTOCOL_CASES } from "./testing/protocol-cases.ts";
import { TYPE_CASES } from "./testing/type-cases.ts";

const CASES = [...PROTOCOL_CASES, ...ENDPOINT_CASES, ...TYPE_CASES];

test.each(CASES)("$name", ({ edit, told, undo }) => {
  const [before, after] = [sample(), sample()];
  edit(after);
  expect(found(before, after)).toEqual(told);
  if (undo !== undefined) expect(found(after, before)).toEqual(undo);
});

const ring = { type: "object", properties: { kind: { type: "string", const: "ring" }, tone: { type: "string" } }, required: ["kind"] };
const knock = { type: "object", properties: { kind: { type: "string", const: "knock" }, times: { type: "integer" } }, required: ["kind"] };
const softKnock = { ...knock, properties: { ...knock.properties, soft: { type: "boolean" } } };
const mood = { $ref: "#/$defs/Mood" };
const none = { type: "null" };

/** A field's type before and after, and whether that breaks clients which send it, and clients which receive it. */
const UNIONS: [name: string, before: JsonSchema, after: JsonSchema, sent: boolean, received: boolean][] = [
  ["the same union of objects without names", { anyOf: [ring, knock] }, { anyOf: [ring, knock] }, false, false],
  ["the same union in another order", { anyOf: [ring, knock] }, { anyOf: [knock, ring] }, false, false],
  ["the same object twice", { anyOf: [ring, ring] }, { anyOf: [ring, ring] }, false, false],
  ["a further field of one variant", { anyOf: [ring, knock] }, { anyOf: [ring, softKnock] }, false, false],
  ["an optional field less of one variant", { anyOf: [ring, softKnock] }, { anyOf: [ring, knock] }, true, false],
  ["a named type, or null", mood, { anyOf: [mood, none] }, false, true],
  ["a named type, null no more", { anyOf: [mood, none] }, mood, true, false],
  ["a named type, or another one", mood, { anyOf: [mood, { $ref: "#/$defs/Room" }] }, false, true],
  ["a text, or a number", { type: "string" }, { anyOf: [{ type: "string" }, { type: "integer" }] }, false, true],
  ["one more variant", { anyOf: [ring, none] }, { anyOf: [ring, knock, none] }, false, true],
  ["literals, or null", { type: "string", enum: ["a", "b"] }, { anyOf: [{ const: "a" }, { const: "b" }, none] }, false, true],
  ["both booleans", { type: "boolean" }, { anyOf: [{ const: true }, { const: false }] }, false, false],
  ["numbers, then two of them", { type: "integer", minimum: 0 }, { anyOf: [{ const: 1 }, { const: 2 }] }, true, false],
  ["any object instead of one with fields", ring, { type: "object" }, false, true],
  ["one variant less", { anyOf: [ring, knock, none] }, { anyOf: [ring, none] }, true, false],
];

test.each(UNIONS)("a union: %s", (_name, before, after, sent, received) => {
  const breaks = (type: string) => {
    const [old, now] = [sample(), sample()];
    inType(type, ({ properties = {} }) => (properties["union"] = before))(old);
    inType(type, ({ properties = {} }) => (properties["union"] = after))(now);
    return found(old, now).some(([, , breaking]) => breaking);
  };
  expect({ sent: breaks("Say"), received: breaks("Said") }).toEqual({ sent, received });
});

test("a message may move to further sockets, but not away from one", () => {
  const over = (...sockets: string[]) => {
    const spec = sample();
    Object.assign(message(spec), { sockets });
    return spec;
  };
  expect(found(over("ws"), over("ws", "tcp"))).toEqual([["transport-added", "say", false]]);
  expect(found(over("ws", "tcp"), over("ws"))).toEqual([["transport-removed", "say", true]]);
});

test("events that share a name are told apart", () => {
  const spec = (...models: string[]) => {
    const made = sample();
    made.chat.events = models.map((model) => ({ type: "said", model, doc: "", chapter: "", durable: false }));
    made.chat.messages = [];
    return made;
  };
  expect(found(spec("Said", "Typing"), spec("Typing", "Said"))).toEqual([]);
  expect(found(spec("Said", "Typing"), spec("Said", "Typing", "Room"))).toEqual([["event-added", "said", false]]);
});

test.each([undefined, [], [{}]])("nobody need say who they are, in other words than %j", (security) => {
  for (const other of [undefined, [], [{}]]) {
    const [before, after] = [sample(), sample()];
    Object.assign(openapi(before), { security });
    Object.assign(openapi(after), { security: other });
    expect(found(before, after)).toEqual([]);
  }
});

test("every kind of change has a case", () => {
  const tested = new Set<ChangeKind>(["transport-added", "transport-removed"]);
  for (const [kind] of CASES.flatMap(({ told, undo = [] }) => [...told, ...undo])) tested.add(kind);
  expect(KINDS.filter((kind) => !tested.has(kind))).toEqual([]);
});

test("the same spec has no changes, however it is written", () => {
  const shuffled = JSON.parse(JSON.stringify(sample()), (_key, value: unknown) =>
    typeof value === "object" && value !== null && !Array.isArray(value) ? Object.fromEntries(Object.entries(value).reverse()) : value,
  ) as Sample;
  expect(found(sample(), shuffled)).toEqual([]);
});

test.each([
  ["Settings", true],
  ["JournalData", false],
])("a new required property of the published type %s breaks clients: %s", (name, breaking) => {
  const [before, after] = [sample(), sample()];
  for (const version of [before, after]) {
    version.chat.published = [name];
    version.chat.$defs[name] = { type: "object", properties: {} };
  }
  after.chat.$defs[name] = { type: "object", properties: { added: { type: "string" } }, required: ["added"] };
  expect(found(before, after)).toEqual([["field-added", `${name}/added`, breaking]]);
});
