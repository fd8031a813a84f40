import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { MessageLimit } from "./message-limit.ts";

const MAX = "0,".repeat(LIMITS.jsonValues);

test.for([
  ["lines", "\n"],
  ["events", "\n\n"],
  ["events", "\r\n\r\n"],
  ["events", "\r\r"],
  ["document", '"\\"'],
] as const)("%s: commas after %j are not values of the same message", ([format, between]) => {
  expect(() => new MessageLimit(format).check(Buffer.from(`${MAX}${between},`))).not.toThrow();
});

test.for([
  ["lines", "\r"],
  ["events", "\r\ndata:"],
  ["events", '\n: "\ndata:'],
  ["document", "\n\n"],
] as const)("%s: a message continues after %j", ([format, between]) => {
  expect(() => new MessageLimit(format).check(Buffer.from(`${MAX}${between},`))).toThrow("values");
});
