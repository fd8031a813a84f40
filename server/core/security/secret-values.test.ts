import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SecretValues } from "./secret-values.ts";

const TOKEN = "tok-4f9a1c7e2b";
const PEM = 'first "line" of it\nsecond line of it\n';
const secrets = new SecretValues([TOKEN, PEM, "short"]);

test.each([
  ["a value", `token ${TOKEN} refused`, "token [redacted] refused"],
  ["a value that is there twice", `${TOKEN}${TOKEN}`, "[redacted][redacted]"],
  ["a value as JSON", `{"key":"${String.raw`first \"line\" of it\nsecond line of it`}"}`, '{"key":"[redacted]"}'],
  ["a value in a URL", `?key=${encodeURIComponent(PEM)}&a=1`, "?key=[redacted]%0A&a=1"],
  ["a line of a value", "> second line of it", "> [redacted]"],
  ["the beginning of a value at the end of a text", "token tok-4f9a1", "token [redacted]"],
])("%s is removed", (_, text, clean) => {
  expect(secrets.remove(text)).toBe(clean);
});

test("short values, and words with which a value begins, stay", () => {
  for (const text of ["a short text", "the first", "a tok", "a tok-"]) expect(secrets.remove(text)).toBe(text);
});

test("a JSON value is cleaned at any depth, in names, too", () => {
  const value = { [TOKEN]: [1, null, { a: `is ${TOKEN}` }], __proto__: null };
  expect(secrets.removeFrom({ input: { ...value }, size: 3 })).toEqual({
    input: { "[redacted]": [1, null, { a: "is [redacted]" }] },
    size: 3,
  });
  const untouched = { a: 1 };
  expect(new SecretValues([]).removeFrom(untouched)).toBe(untouched);
});

test("what is nested too deeply for an event is left out", () => {
  const deep = JSON.parse(`${"[".repeat(100_000)}"${TOKEN}"${"]".repeat(100_000)}`) as unknown;
  expect(JSON.stringify(secrets.removeFrom({ deep }))).toMatch(/^\{"deep":\[+"\[redacted\]"\]+\}$/);
});

test("a file keeps its length", () => {
  const clean = secrets.removeFromFile(Buffer.from(`a ${TOKEN} b`));
  expect(Buffer.from(clean).toString()).toBe(`a ${"*".repeat(TOKEN.length)} b`);
  const other = Buffer.from("nothing");
  expect(secrets.removeFromFile(other)).toBe(other);
});

test("ordinary text passes a stream at once", () => {
  const stream = secrets.stream();
  for (const piece of ["The fi", "rst t", "ok", " is ", "fine. t"]) expect(stream.next(piece)).toBe(piece);
});

test("a value is not passed on in pieces, even if something else comes between them", async () => {
  const parts = fc.array(fc.constantFrom(TOKEN, "tok-", "tok-4f9a", "a", " ", "first line", "second line of it", "4f9a1c7e2b"), {
    maxLength: 8,
  });
  const run = fc.property(parts, fc.array(fc.tuple(fc.integer({ min: 1, max: 9 }), fc.boolean())), (texts, cuts) => {
    const text = texts.join("");
    const stream = secrets.stream();
    let [at, whole] = [0, ""];
    for (const [length, isPaused] of cuts) {
      const piece = text.slice(at, at + length);
      whole += isPaused ? stream.end(piece) : stream.next(piece);
      at += length;
    }
    whole += stream.end(text.slice(at));
    expect(whole).not.toContain(TOKEN);
    expect(whole).not.toContain("second line of it");
    if (!/tok-4|seco/.test(text)) expect(whole).toBe(text);
  });
  await fc.assert(run, { numRuns: 2000 });
});

test("a stream that has begun also removes a secret that is added later", () => {
  const secrets = new SecretValues([]);
  const stream = secrets.stream();
  secrets.add(["refreshed-token"]);
  expect(stream.end("has refreshed-token")).toBe("has [redacted]");
});
