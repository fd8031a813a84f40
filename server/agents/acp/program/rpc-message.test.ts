import * as fc from "fast-check";
import { expect, test } from "vitest";
import { classifyLine } from "./rpc-message.ts";

test.each([
  ['{"jsonrpc":"2.0","id":1,"method":"a"}', "request"],
  ['{"jsonrpc":"2.0","id":"x","method":"a","params":{}}', "request"],
  ['{"jsonrpc":"2.0","id":null,"method":"a"}', "request"],
  ['{"jsonrpc":"2.0","method":"a"}', "notification"],
  ['{"jsonrpc":"2.0","id":1,"result":null}', "response"],
  ['{"jsonrpc":"2.0","id":1,"error":{"code":1,"message":""}}', "response"],
  ['{"jsonrpc":"2.0","id":{},"method":"a"}', "invalid"],
  ['{"jsonrpc":"2.0","id":1,"method":5}', "invalid"],
  ['{"jsonrpc":"1.0","id":1,"method":"a"}', "invalid"],
  ['{"id":1,"method":"a"}', "invalid"],
  ['{"jsonrpc":"2.0"}', "invalid"],
  ['[{"jsonrpc":"2.0","method":"a"}]', "invalid"],
  ["null", "invalid"],
  ["5", "invalid"],
  ['"text"', "invalid"],
  ["{", "invalid"],
  ["Starting server...", "invalid"],
])("%s is %s", (line, kind) => {
  expect(classifyLine(line).kind).toBe(kind);
});

test("any line is told what it is, and none breaks anything", async () => {
  await fc.assert(fc.property(fc.oneof(fc.string(), fc.json()), (line) => void classifyLine(line)));
});

test("a line nested deeper than a stack is told what it is", () => {
  const deep = `${"[".repeat(200_000)}${"]".repeat(200_000)}`;
  expect(classifyLine(deep).kind).toBe("invalid");
  expect(classifyLine(`{"jsonrpc":"2.0","method":"a","params":${deep}}`).kind).toBe("notification");
});
