import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isDeeper } from "./calls.ts";
import { parseLossless } from "./generated/large-integers.ts";
import { testClient } from "./testing/client.ts";
import { ScriptedNode } from "./testing/scripted-node.ts";

function depthOf(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0;
  return 1 + Math.max(0, ...Object.values(value).map(depthOf));
}

test("the nesting of a text is that of its value, whatever stands in its strings", async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 6, stringUnit: fc.constantFrom("{", "[", "]", "}", '"', "\\", "a") }), (value) => {
      const text = JSON.stringify(value);
      const depth = depthOf(value);
      expect(isDeeper(text, depth)).toBe(false);
      if (depth > 0) expect(isDeeper(text, depth - 1)).toBe(true);
    }),
  );
});

test("a large integer that is read and written back keeps its digits, unless the client has another parser", async () => {
  const json = '{"id":1234567890123456789}';
  const node = await ScriptedNode.start({ script: () => ({ revision: 1, value: parseLossless(json) }) });
  const client = testClient([node.address]);
  const entry = await client.get("a", "k");
  const frames: string[] = [];
  for (const { webSocket } of node.connections) webSocket.on("message", (frame) => frames.push(String(frame)));
  await client.set("a", "k", entry?.value);
  expect(frames.join()).toContain(json);
  expect((await testClient([node.address], { parseJson: JSON.parse }).get("a", "k"))?.value).toEqual(JSON.parse(json));
});
