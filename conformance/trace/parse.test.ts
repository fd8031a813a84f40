import { expect, test } from "vitest";
import { parseTrace, TraceError } from "./parse.ts";

const HEADER = '{"trace": "A trace.", "covers": ["WS-PING-1"]}';

test("a trace is its header and its steps with their lines; empty lines are passed over", () => {
  const trace = parseTrace("gateway/a/b", `${HEADER}\n\n{"on": "a", "receive": {}}\n`);
  expect(trace).toEqual({
    id: "gateway/a/b",
    profile: "gateway",
    header: { trace: "A trace.", covers: ["WS-PING-1"] },
    steps: [{ line: 3, step: { on: "a", receive: {} } }],
  });
});

test.each([
  ["", "gateway/x: empty trace; the first line must be a header."],
  ["{", "gateway/x:1: invalid JSON."],
  ["[]", "gateway/x:1: expected a JSON object."],
  ['{"covers": ["A"]}', 'gateway/x:1: the header requires "trace", a sentence.'],
  ['{"trace": "A."}', 'gateway/x:1: the header requires "covers", a list of requirement ids.'],
  ['{"trace": "A.", "covers": []}', 'gateway/x:1: the header requires "covers", a list of requirement ids.'],
  ['{"trace": "A.", "covers": ["A"], "speed": 1}', /unknown header field "speed"; allowed are trace, covers/],
  [`${HEADER}\n{"on": "a"}`, /:2: a step must have exactly one of open, send,/],
  [`${HEADER}\n{"on": "a", "send": {}, "receive": {}}`, /:2: a step must have exactly one of/],
  [`${HEADER}\n{"on": "a", "send": {}, "wait": 1}`, ':2: unknown field "wait" in a step.'],
  [`${HEADER}\n{"send": {}}`, ':2: "send" requires "on", the name of a connection.'],
  [`${HEADER}\n{"request": {}}`, ':2: "request" requires "answer".'],
])("%j is rejected with a message", (text, message) => {
  expect(() => parseTrace("gateway/x", text)).toThrow(TraceError);
  expect(() => parseTrace("gateway/x", text)).toThrow(message);
});
