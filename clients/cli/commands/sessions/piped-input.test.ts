import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { readPipedInput, withInput } from "./piped-input.ts";

test("a silent pipe is given up with a warning, and one that has begun is read to its end", async () => {
  const warnings: string[] = [];
  const silent = await readPipedInput(new PassThrough(), { waits: false, timeoutMs: 1, warn: (text) => warnings.push(text) });
  expect([silent.length, warnings]).toEqual([0, [expect.stringMatching(/is not sent.*--stdin/)]]);

  const slow = new PassThrough();
  slow.write("one ");
  expect(String(await readPipedInput(slow, { waits: false, timeoutMs: 1, warn: () => slow.end("two") }))).toBe("one two");
});

test("with --stdin, input may begin late", async () => {
  const late = new PassThrough();
  const reading = readPipedInput(late, { waits: true, timeoutMs: 1, warn: () => expect.fail() });
  setTimeout(() => late.end("late"), 2);
  expect(String(await reading)).toBe("late");
});

test("input follows the prompt as long as it fits and is text", () => {
  expect(withInput("Why?", Buffer.from("  ERROR\n"))).toEqual({ text: "Why?\n\n  ERROR" });
  expect(withInput("Why?", Buffer.from("\n"))).toEqual({ text: "Why?" });
  expect(withInput("Why?", Buffer.alloc(99_994, "x")).text).toHaveLength(100_000);
  expect(withInput("Why?", Buffer.alloc(99_995, "x"))).toMatchObject({ text: "Why?", file: { name: "stdin.txt", size: 99_995 } });
  expect(withInput("Why?", Buffer.from([0xff, 0x41]))).toMatchObject({ text: "Why?", file: { name: "stdin.bin", size: 2 } });
});
