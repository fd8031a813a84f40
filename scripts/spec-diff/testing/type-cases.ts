import { type Case, inChat, inField, inType, one, optional, required, without } from "./edits.ts";

/** Edits of the types that clients and servers send. */
export const TYPE_CASES: Case[] = [
  // What clients send.
  {
    name: "a field of a request gone",
    edit: without("Say", "count"),
    told: [["field-removed", "Say/count", true]],
    undo: [["field-added", "Say/count", false]],
  },
  {
    name: "a needed field of a request gone",
    edit: without("Say", "text"),
    told: [["field-removed", "Say/text", true]],
    undo: [["field-added", "Say/text", true]],
  },
  {
    name: "a field of a request needed",
    edit: required("Say", "count"),
    told: [["field-required", "Say/count", true]],
    undo: [["field-optional", "Say/count", false]],
  },
  { name: "a request of another type", edit: inField("Say", "count", { type: "string" }), told: [["type-changed", "Say/count", true]] },
  {
    name: "a request of integers only",
    edit: inField("Say", "size", { type: "integer" }),
    told: [["type-narrowed", "Say/size", true]],
    undo: [["type-widened", "Say/size", false]],
  },
  {
    name: "a longer text may be sent",
    edit: inField("Say", "text", { maxLength: 101 }),
    told: [["bound-widened", "Say/text maxLength", false]],
    undo: [["bound-narrowed", "Say/text maxLength", true]],
  },
  {
    name: "fewer bytes may be sent",
    edit: inField("Say", "text", { "x-max-bytes": 199 }),
    told: [["bound-narrowed", "Say/text x-max-bytes", true]],
  },
  {
    name: "less JSON may be sent",
    edit: inField("Say", "extra", { "x-max-json-bytes": 99 }),
    told: [["bound-narrowed", "Say/extra x-max-json-bytes", true]],
  },
  {
    name: "smaller numbers may be sent",
    edit: inField("Say", "count", { minimum: 0 }),
    told: [["bound-widened", "Say/count minimum", false]],
    undo: [["bound-narrowed", "Say/count minimum", true]],
  },
  { name: "fewer items may be sent", edit: inField("Say", "tags", { maxItems: 4 }), told: [["bound-narrowed", "Say/tags maxItems", true]] },
  {
    name: "items of another type",
    edit: inField("Say", "tags", { items: { type: "integer" } }),
    told: [["type-changed", "Say/tags/-", true]],
  },
  {
    name: "further fields of another type",
    edit: inField("Say", "extra", { additionalProperties: { type: "integer" } }),
    told: [["type-changed", "Say/extra/*", true]],
  },
  {
    name: "further fields of any type",
    edit: inField("Say", "extra", { additionalProperties: true }),
    told: [["type-widened", "Say/extra/*", false]],
    undo: [["type-narrowed", "Say/extra/*", true]],
  },
  {
    name: "a request may hold what it could not",
    edit: inType("Say", (schema) => delete schema.not),
    told: [["exclusion-removed", "Say", false]],
    undo: [["exclusion-added", "Say", true]],
  },
  {
    name: "a request may not hold something else",
    edit: inType("Say", (schema) => (schema.not = { required: ["count", "size"] })),
    told: [["exclusion-changed", "Say", true]],
  },
  { name: "another default", edit: inField("Say", "mood", { default: "loud" }), told: [["default-changed", "Say/mood", true]] },
  {
    name: "a request that may be null no more",
    edit: inField("Say", "target", { anyOf: [{ $ref: "#/$defs/Name" }] }),
    told: [["variant-removed", "Say/target", true]],
    undo: [["variant-added", "Say/target", false]],
  },
  {
    name: "any value may be sent",
    edit: inType("Mood", (schema) => delete schema.enum),
    told: [["values-opened", "Mood", false]],
    undo: [["values-closed", "Mood", true]],
  },
  {
    name: "a value less may be sent",
    edit: inType("Mood", (schema) => schema.enum?.pop()),
    told: [["value-removed", "Mood", true]],
    undo: [["value-added", "Mood", false]],
  },
  // What servers send.
  {
    name: "a field of an event gone",
    edit: without("Said", "by"),
    told: [["field-removed", "Said/by", false]],
    undo: [["field-added", "Said/by", false]],
  },
  {
    name: "a sure field of an event gone",
    edit: without("Said", "text"),
    told: [["field-removed", "Said/text", true]],
    undo: [["field-added", "Said/text", false]],
  },
  {
    name: "a field of an event may be missing",
    edit: optional("Said", "text"),
    told: [["field-optional", "Said/text", true]],
    undo: [["field-required", "Said/text", false]],
  },
  { name: "an event of another type", edit: inField("Said", "by", { type: "integer" }), told: [["type-changed", "Said/by", true]] },
  {
    name: "longer text comes",
    edit: inField("Said", "text", { maxLength: 101 }),
    told: [["bound-widened", "Said/text maxLength", true]],
    undo: [["bound-narrowed", "Said/text maxLength", false]],
  },
  {
    name: "a value more comes",
    edit: inField("Said", "mood", { enum: ["calm", "loud", "shy"] }),
    told: [["value-added", "Said/mood", true]],
    undo: [["value-removed", "Said/mood", false]],
  },
  {
    name: "any value comes",
    edit: inType("Said", ({ properties }) => delete properties?.["mood"]?.enum),
    told: [["values-opened", "Said/mood", true]],
  },
  {
    name: "a new code comes, as tables grow",
    edit: inChat((chat) => {
      chat.errorCodes.push({ name: "FULL", doc: "", status: 409, rpcCode: -3, retryable: false, outcomeUnknown: false });
      chat.$defs["Code"]?.enum?.push("FULL");
    }),
    told: [
      ["value-added", "Code", false],
      ["error-code-added", "FULL", false],
    ],
  },
  {
    name: "a code comes that no table has",
    edit: inType("Code", (schema) => schema.enum?.push("FULL")),
    told: [["value-added", "Code", true]],
  },
  {
    name: "null comes no more",
    edit: inField("Said", "holder", { anyOf: [{ $ref: "#/$defs/Name" }] }),
    told: [["variant-removed", "Said/holder", false]],
    undo: [["variant-added", "Said/holder", true]],
  },
  {
    name: "an event less in a union",
    edit: inField("Said", "last", { anyOf: [{ $ref: "#/$defs/Failure" }] }),
    told: [["variant-removed", "Said/last", false]],
    undo: [["variant-added", "Said/last", false]],
  },
  {
    name: "another default of an event",
    edit: inField("Said", "mood", { default: "loud" }),
    told: [["default-changed", "Said/mood", false]],
  },
  { name: "a result that lacks a field", edit: without("Room", "open"), told: [["field-removed", "Room/open", false]] },
  // Open unions, and types that both sides write.
  {
    name: "a known value of an open union",
    edit: inType("Tone", ({ anyOf }) => anyOf?.push({ type: "string", const: "hard" })),
    told: [],
    undo: [],
  },
  {
    name: "an open union closed",
    edit: inType("Tone", ({ anyOf }) => anyOf?.pop()),
    told: [["variant-removed", "Tone", true]],
    undo: [["variant-added", "Tone", true]],
  },
  {
    name: "a shared name may be longer",
    edit: inType("Name", (schema) => (schema.maxLength = 11)),
    told: [["bound-widened", "Name maxLength", true]],
    undo: [["bound-narrowed", "Name maxLength", true]],
  },
  {
    name: "a shared name of any form",
    edit: inType("Name", (schema) => delete schema.pattern),
    told: [["form-removed", "Name pattern", true]],
    undo: [["form-added", "Name pattern", true]],
  },
  {
    name: "a shared name of another form",
    edit: inType("Name", (schema) => (schema.pattern = "^[a-z0-9]+$")),
    told: [["form-changed", "Name pattern", true]],
  },
  { name: "a file that lacks a setting", edit: without("Settings", "theme"), told: [["field-removed", "Settings/theme", true]] },
  // What no client can tell.
  { name: "other words", edit: inType("Say", (schema) => (schema.description = "Says it.")), told: [], undo: [] },
  {
    name: "a parameter of the path called otherwise",
    edit: ({ endpoint }) => {
      endpoint.path = "/rooms/{name}";
      Object.assign(endpoint.parameters[0] ?? {}, { name: "name", wireName: "name" });
      Object.assign(endpoint, { sessionParameter: null });
    },
    told: [["session-check-changed", "POST /rooms/{name}", false]],
  },
  {
    name: "a type of another name",
    edit: inChat((chat) => {
      chat.$defs["Utterance"] = chat.$defs["Say"] ?? {};
      one(chat.messages).model = "Utterance";
      one(chat.operations).body = { $ref: "#/$defs/Utterance" };
    }),
    told: [],
    undo: [],
  },
];
