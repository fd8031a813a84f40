import { expect, test } from "vitest";
import { LIMITS } from "../generated/gateway/limits.ts";
import { testChanged } from "../scripts/test/test-all.ts";
import { parsed } from "./test/example-files.ts";
import { type FieldLocation, placed, placesIn } from "./test/places.ts";
import { everywhere, type Spec } from "./test/specs.ts";

type Limit = "minLength" | "maxLength" | "minimum" | "maximum" | "minItems" | "maxItems";

interface Field extends FieldLocation {
  spec: Spec;
}

/** Every field of all that a server checks, within a valid value. */
const FIELDS: Field[] = everywhere(({ standalone }) => standalone.keys()).flatMap(([, spec, type]) =>
  placesIn(spec, type, spec.exampleObject(type, "valid-full")).map((place) => ({ spec, ...place })),
);

/** Types that only servers and files contain, so that they need no limits. */
const NOT_SENT = [
  ...["AgentsFile", "TaskPlan", "PeerMessage", "FromAgentHost", "ToAgentHost", "SignInMethods"],
  ...["AcpErrorData", "AcpPromptResultMeta", "AcpRequestMeta", "AcpSessionMeta", "AcpUpdateMeta"],
  // Imports limit the size of each entry.
  "Archive",
];

/** Requests that other protocols define without limits. What the gateway takes from them must pass the limits of its own requests. */
const OF_OTHER_PROTOCOLS = ["AgUiRun", "AgUiRunIds", "McpRequest"];

const nameOf = ({ spec, type, pointer }: Field) => `${spec.name} ${type}${pointer}`;

/** The fields that have a limit of this kind, with the limit. */
function limitedBy(keyword: Limit): [string, number, Field][] {
  return FIELDS.flatMap((field) => {
    const limit = field.schema[keyword];
    return limit === undefined ? [] : [[nameOf(field), limit, field]];
  });
}

/** Whether the value passes when the field holds something else. */
function accepts(field: Field, value: unknown): boolean {
  return field.spec.accepts(field.type, placed(field, value));
}

const LONGEST = limitedBy("maxLength");
const MAX_LENGTH_OF_ANY_TEXT = LONGEST.filter(([, , { schema }]) => schema.pattern === undefined);
const SHORT_TEXTS = MAX_LENGTH_OF_ANY_TEXT.filter(([, limit]) => limit <= 1000);
/** Fields that accept any letters. */
const MAX_LENGTH_OF_LETTERS = LONGEST.filter(([, , field]) => accepts(field, "a"));

test("a text or list that a client sends has a limit, or a form that leaves no choice", () => {
  const unbounded = FIELDS.filter(({ type, schema }) => {
    if ([...NOT_SENT, ...OF_OTHER_PROTOCOLS].includes(type) || "const" in schema || schema.enum || schema.pattern) return false;
    return (schema.type === "string" && schema.maxLength === undefined) || (schema.type === "array" && schema.maxItems === undefined);
  });
  expect(unbounded.map(nameOf)).toEqual([]);
});

test("the table of limits agrees with the schemas of comparisons and retention", () => {
  const attempts = FIELDS.find((field) => nameOf(field) === "gateway NewComparison/attempts");
  expect(attempts?.schema).toMatchObject({ minItems: LIMITS.minComparisonAttempts, maxItems: LIMITS.comparisonAttempts });
  expect(FIELDS.find(({ pointer }) => pointer === "/testTimeLimitMs")?.schema.maximum).toBe(LIMITS.testTimeLimit);
  expect(FIELDS.find(({ pointer }) => pointer === "/policy/deleteAfterDays")?.schema.maximum).toBe(LIMITS.retentionDays);
});

testChanged("a text takes its maximum of characters, and not one more", MAX_LENGTH_OF_LETTERS, ([, limit, place]) => {
  expect(accepts(place, "a".repeat(limit - 1))).toBe(true);
  expect(accepts(place, "a".repeat(limit))).toBe(true);
  expect(accepts(place, "a".repeat(limit + 1))).toBe(false);
});

testChanged("an emoji counts as one code point, though it is two UTF-16 units", MAX_LENGTH_OF_ANY_TEXT, ([, limit, place]) => {
  expect(accepts(place, "😀".repeat(limit - 1))).toBe(true);
  expect(accepts(place, "😀".repeat(limit))).toBe(true);
  expect(accepts(place, "😀".repeat(limit + 1))).toBe(false);
});

testChanged("a combining mark counts by itself", SHORT_TEXTS, ([, limit, place]) => {
  const letters = "e\u0301".repeat(Math.floor(limit / 2)) + "e".repeat(limit % 2);
  expect(accepts(place, letters)).toBe(true);
  expect(accepts(place, `${letters}\u0301`)).toBe(false);
});

testChanged("half of a surrogate pair counts as one", SHORT_TEXTS, ([, limit, place]) => {
  expect(accepts(place, "\ud83d".repeat(limit))).toBe(true);
  expect(accepts(place, "\ud83d".repeat(limit + 1))).toBe(false);
  expect(accepts(place, "\ude00".repeat(limit))).toBe(true);
  expect(accepts(place, `\ude00${"😀".repeat(limit)}`)).toBe(false);
});

testChanged("a text takes its minimum of characters, and not one less", limitedBy("minLength"), ([, limit, place]) => {
  expect(accepts(place, "a".repeat(limit - 1))).toBe(false);
  expect(accepts(place, "a".repeat(limit))).toBe(true);
  expect(accepts(place, "a".repeat(limit + 1))).toBe(true);
});

testChanged("a number is not below its minimum", limitedBy("minimum"), ([, limit, place]) => {
  expect(accepts(place, limit - 1)).toBe(false);
  expect(accepts(place, limit)).toBe(true);
  expect(accepts(place, limit + 1)).toBe(true);
});

testChanged("a number is not above its maximum", limitedBy("maximum"), ([, limit, place]) => {
  expect(accepts(place, limit - 1)).toBe(true);
  expect(accepts(place, limit)).toBe(true);
  expect(accepts(place, limit + 1)).toBe(false);
});

testChanged("a list holds its maximum of items, and not one more", limitedBy("maxItems"), ([, limit, place]) => {
  const inner = (value: unknown, name: string) => (value as Record<string, unknown> | undefined)?.[name];
  const examples = place.spec.examplesOf(place.type).filter(({ valid }) => valid);
  const lists = examples.map((example) => place.pointer.slice(1).split("/").reduce(inner, parsed(example)) as unknown[] | undefined);
  const [item] = lists.find((list) => list !== undefined && list.length > 0) ?? [];
  const items = (length: number) => Array.from({ length }, () => structuredClone(item));
  expect(accepts(place, items(limit - 1))).toBe(true);
  expect(accepts(place, items(limit))).toBe(true);
  expect(accepts(place, items(limit + 1))).toBe(false);
});

/** Texts whose limit is in bytes, and that take letters of several. */
const LARGEST = FIELDS.flatMap((field): [string, number, Field][] => {
  const limit = field.schema["x-max-bytes"];
  return limit === undefined || field.schema.maxLength !== limit || !accepts(field, "é") ? [] : [[nameOf(field), limit, field]];
});

test("keys and what they begin with are such texts", () => {
  expect(new Set(LARGEST.map(([name]) => name.split("/").at(-1)))).toEqual(new Set(["key", "prefix"]));
});

testChanged("such a text takes exactly its limit in bytes, in letters of any size", LARGEST, ([, limit, field]) => {
  for (const letter of ["k", "é", "€", "😀"]) {
    const cost = Buffer.byteLength(letter);
    const text = (bytes: number) => letter.repeat(Math.floor(bytes / cost)) + "k".repeat(bytes % cost);
    expect(
      [limit - 1, limit, limit + 1].map((bytes) => accepts(field, text(bytes))),
      letter,
    ).toEqual([true, true, false]);
  }
});

const COUNTS = FIELDS.filter(({ schema }) => schema.type === "integer").map((field): [string, Field] => [nameOf(field), field]);

testChanged("a count is a whole number", COUNTS, ([, place]) => {
  const value = (place.schema.minimum ?? 0) + 0.5;
  expect(accepts(place, value)).toBe(false);
  expect(accepts(place, Number.NaN)).toBe(false);
  expect(accepts(place, Number.POSITIVE_INFINITY)).toBe(false);
});

const SIZED = FIELDS.flatMap((field): [string, number, Field][] => {
  const limit = field.schema["x-max-json-bytes"];
  return limit === undefined ? [] : [[nameOf(field), limit, field]];
});
/** Fields that accept any object. */
const SIZED_OBJECTS = SIZED.filter(([, , { schema }]) => schema.type !== "array");

test("the operations of a batch leave room for the scopes, which Concordance gets spelled out", () => {
  const limitOf = (field: string) => SIZED.find(([name]) => name === field)?.[1] ?? Number.NaN;
  expect(limitOf("gateway ConfigBatchParams/operations")).toBeLessThan(limitOf("concordance KvBatchParams/operations"));
  expect(limitOf("gateway ConfigSetParams/value")).toBeLessThanOrEqual(limitOf("concordance KvSetParams/value"));
});

testChanged(
  "the limit of a list in bytes applies to all items together",
  SIZED.filter(([, , { schema }]) => schema.type === "array"),
  ([, limit, place]) => {
    const where = place.spec.name === "gateway" ? { scope: "user" } : { namespace: "n" };
    const operations = (bytes: number) => {
      const items = Array.from({ length: 5 }, (_, index) => ({ op: "set", ...where, key: `k${index}`, value: "" }));
      const room = bytes - Buffer.byteLength(JSON.stringify(items));
      return items.map((item, index) => ({ ...item, value: "v".repeat(Math.floor(room / 5) + (index === 0 ? room % 5 : 0)) }));
    };
    expect(Buffer.byteLength(JSON.stringify(operations(limit)))).toBe(limit);
    expect(accepts(place, operations(limit - 1))).toBe(true);
    expect(accepts(place, operations(limit))).toBe(true);
    expect(accepts(place, operations(limit + 1))).toBe(false);
  },
);

/** Size of one character as JSON in UTF-8, without quotes. */
const COSTS: [string, string, number][] = [
  ["ASCII", "a", 1],
  ["é", "é", 2],
  ["€", "€", 3],
  ["an emoji", "😀", 4],
  ["a quote, which is escaped", '"', 2],
  ["a control character, which is escaped", "\u0001", 6],
  ["half of a surrogate pair, which is escaped", "\ud83d", 6],
];

/** Expects that a field takes an object of exactly its limit, filled with a character of `cost` bytes, and no larger one. */
function expectJsonLimit(field: Field, limit: number, text: string, cost: number): void {
  const frame = '{"note":""}'.length;
  const fill = (bytes: number) => {
    const count = Math.floor((bytes - frame) / cost);
    return { note: text.repeat(count) + "a".repeat(bytes - frame - count * cost) };
  };
  expect(Buffer.byteLength(JSON.stringify(fill(limit)))).toBe(limit);
  expect(accepts(field, fill(limit))).toBe(true);
  expect(accepts(field, fill(limit + 1))).toBe(false);
}

testChanged("an object takes exactly its limit in bytes of JSON", SIZED_OBJECTS, ([, limit, field]) =>
  expectJsonLimit(field, limit, "€", 3),
);

// All fields count with one function.
test.each(COSTS)("%s counts with its size in JSON", (_, text, cost) => {
  const [, limit, field] = SIZED_OBJECTS.find(([name]) => name === "gateway CreateSession/metadata") ?? expect.unreachable();
  expectJsonLimit(field, limit, text, cost);
});
