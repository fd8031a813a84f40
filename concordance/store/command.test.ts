import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Command, EncodedCommand } from "./command.ts";
import { command as anyCommand, check, commandAt, remove, set } from "./testing/commands.ts";

const decode = (text: string) => new EncodedCommand(text).decode();

test("a command is decoded unchanged", async () => {
  await fc.assert(
    fc.property(anyCommand, (command) => {
      expect(decode(EncodedCommand.of(command).text)).toStrictEqual(command);
    }),
  );
});

test("a value stays identical, even with unusual formatting", () => {
  const value = '{"b" : 1.0, "a":1e400, "":-0, "b":"\\ud800\\u0041\u2028\u{1F600}"}';
  expect(decode(EncodedCommand.of(commandAt(1, set("k", value))).text)).toStrictEqual(commandAt(1, set("k", value)));
});

test("accepts all well-formed names", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "binary" }), fc.string({ unit: "binary" }), fc.string({ unit: "binary" }), (namespace, key, actor) => {
      const command: Command = { at: 0, actor, operations: [{ op: "delete", namespace, key }] };
      expect(decode(EncodedCommand.of(command).text)).toStrictEqual(command);
    }),
  );
});

test("the text is decoded once, and again after dropping the decoded form", () => {
  const encoded = new EncodedCommand(EncodedCommand.of(commandAt(1, set("k", "1"))).text);
  const first = encoded.decode();
  expect(encoded.decode()).toBe(first);
  encoded.dropDecoded();
  expect(encoded.decode()).not.toBe(first);
  expect(encoded.decode()).toStrictEqual(first);
});

test("a new command is returned without decoding its text", () => {
  const command = commandAt(1, set("k", "1"));
  expect(EncodedCommand.of(command).decode()).toBe(command);
});

test.each<[string, Command]>([
  ["a time that is not a number", commandAt(Number.NaN)],
  ["a time with a fraction", commandAt(1.5)],
  ["a negative time", commandAt(-1)],
  ["a cas with a fraction", commandAt(1, remove("k", { cas: 0.5 }))],
  ["a negative cas", commandAt(1, check("k", -1))],
  ["a cas beyond 2^53 - 1", commandAt(1, check("k", 2 ** 53))],
  ["an infinite expiresAt", commandAt(1, set("k", "1", { expiresAt: Number.POSITIVE_INFINITY }))],
  ["a lone surrogate in a key", commandAt(1, remove("k\ud800"))],
  ["a lone surrogate in a namespace", commandAt(1, set("k", "1", { namespace: "\udc00" }))],
  ["a lone surrogate in a value", commandAt(1, set("k", '"\ud800"'))],
  ["a lone surrogate in the actor", { at: 1, actor: "\ud800", operations: [] }],
])("rejects %s", (_, command) => {
  expect(() => EncodedCommand.of(command)).toThrow(/^Invalid command: \w+ /);
});

test.each([
  ["", /Unexpected end of JSON/],
  ["[1,", /Unexpected end of JSON/],
  ["null", /an array of three/],
  ["{}", /an array of three/],
  ['[1,"api"]', /an array of three/],
  ['[1,"api",[],0]', /an array of three/],
  ['[1,"api",{}]', /the operations are not an array/],
  ['["1","api",[]]', /at is not an integer/],
  ["[1,null,[]]", /actor is not a string/],
  ['[1,"api",[null]]', /an operation is not an array/],
  ['[1,"api",[["set","n","k",null,"1"]]]', /"set" with 5 fields/],
  ['[1,"api",[["set","n","k",null,1,null]]]', /value is not a string/],
  ['[1,"api",[["set","n",1,null,"1",null]]]', /key is not a string/],
  ['[1,"api",[["set","n","k","0","1",null]]]', /cas is not an integer/],
  ['[1,"api",[["set","n","k",-1,"1",null]]]', /cas is not an integer/],
  ['[1,"api",[["set","n","k",null,"1",1e300]]]', /expiresAt is not an integer/],
  ['[1,"api",[["delete","n","k",null,"1",null]]]', /"delete" with 6 fields/],
  ['[1,"api",[["check","n","k",null]]]', /"check" with 4 fields/],
  ['[1,"api",[["drop","n","k",null]]]', /"drop" with 4 fields/],
  ['[1,"api",[["delete","n","\\ud800",null]]]', /key has a lone surrogate/],
  ['[1,"api",[[]]]', /namespace is not a string/],
])("the text %s is not a command, and the error says why", (text, reason) => {
  const encoded = new EncodedCommand(text);
  expect(() => encoded.decode()).toThrow(reason);
  expect(() => encoded.decode()).toThrow(TypeError);
});

test("decoding any text returns a command that can be encoded again, or fails", async () => {
  const json = fc.oneof(
    fc.string(),
    fc.json(),
    anyCommand.map((command) => EncodedCommand.of(command).text.replace("k", '"')),
  );
  await fc.assert(
    fc.property(json, (text) => {
      let command: Command;
      try {
        command = decode(text);
      } catch (error) {
        expect(error).toBeInstanceOf(TypeError);
        return;
      }
      expect(decode(EncodedCommand.of(command).text)).toStrictEqual(command);
    }),
  );
});
