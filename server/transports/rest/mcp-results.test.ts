import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { McpRange } from "../../../generated/gateway/types.ts";
import { type Fields, fitResult, readRange } from "./mcp-results.ts";

type Next = { range: McpRange } | null;

const many = <Item>(length: number, item: (index: number) => Item) => Array.from({ length }, (_, index) => item(index));

function received(result: Fields) {
  const json = JSON.stringify(result);
  expect(Buffer.byteLength(json)).toBeLessThanOrEqual(LIMITS.mcpResultBytes);
  return JSON.parse(json);
}

test.each(
  Object.entries({
    "escapes and emoji": '\0"😀語'.repeat(4000),
    "many numbers": many(9000, (index) => index),
    "several texts": many(30, () => ({ "a/~b": "t".repeat(1000) })),
    "too many texts": many(200, () => "t".repeat(200)),
    "many keys": Object.fromEntries(many(3000, (index) => [`key${index}`, true])),
    "long keys": { ["k".repeat(600)]: "t".repeat(30_000) },
    "a huge key": { ["k".repeat(30_000)]: 1 },
  }),
)("a result with %s fits, and its ranges restore it", (_name, output) => {
  const body = { status: "completed", output };
  const { note, truncated, ...restored } = received(fitResult(body, { added: { limit: 1 } }));
  expect([note, restored.status]).toEqual([expect.stringContaining("next"), "completed"]);
  for (const cut of truncated as { field: string; next: Next }[]) {
    let rest = "";
    for (let { next } = cut; next !== null;) {
      const part = received(readRange(body, next.range, {}));
      expect(part.content.isWellFormed()).toBe(true);
      rest += part.content;
      next = part.next;
    }
    const [, ...keys] = cut.field.split("/").map((key) => key.replace("~1", "/").replace("~0", "~"));
    const last = keys.pop() ?? "";
    const parent = keys.reduce((value, key) => value[key], restored);
    parent[last] = typeof parent[last] === "string" ? parent[last] + rest : JSON.parse(rest);
  }
  expect(restored).toEqual(body);
});

test("a result of exactly the maximum size is unchanged", () => {
  const text = "t".repeat(LIMITS.mcpResultBytes - '{"text":""}'.length);
  expect(fitResult({ text }, null)).toEqual({ text });
  expect(fitResult({ text: `${text}t` }, null)).toMatchObject({ truncated: [{ field: "/text", next: null }] });
});

test("a range never splits a character, and fails if its value is missing or has changed", () => {
  const read = (range: Partial<McpRange>, text = "a😀b") => readRange({ text }, { field: "/text", ...range }, {});
  expect([1, 2, 4].map((offset) => read({ offset, length: 1 })["content"])).toEqual(["😀", "😀", ""]);
  for (const range of [{ offset: 5 }, { field: "/constructor" }]) expect(() => read(range)).toThrow("schema");
  expect(() => read({ ...(read({ length: 1 })["next"] as Next)?.range }, "other")).toThrow("has changed");
});
