import { PassThrough } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { readPipedInput, withInput } from "./piped-input.ts";

function read(patienceMs: number | null) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const [input, notices] = [new PassThrough(), [] as string[]];
  return { input, notices, reading: readPipedInput(input, { patienceMs, notify: (text) => notices.push(text) }).then(String) };
}

test("input that begins late is waited for with a notice, and then read to its end without a limit", async () => {
  const { input, notices, reading } = read(60_000);
  await vi.advanceTimersByTimeAsync(59_999);
  expect(notices).toEqual([expect.stringMatching(/^Waiting for the end of standard input/)]);
  input.write("one ");
  await vi.waitFor(() => expect(input.readableLength).toBe(0), { interval: 0 });
  await vi.advanceTimersByTimeAsync(3_600_000);
  input.end("two");
  expect(await reading).toBe("one two");
});

test("input that stays open and silent is an error", async () => {
  const failure = expect(read(60_000).reading).rejects.toThrow(/silent for 60 s, so no turn has started.*--stdin/);
  await vi.advanceTimersByTimeAsync(60_000);
  await failure;
});

test("with --stdin, input may begin at any time", async () => {
  const { input, reading } = read(null);
  await vi.advanceTimersByTimeAsync(86_400_000);
  input.end("late");
  expect(await reading).toBe("late");
});

test("input follows the prompt as long as it fits and is text", () => {
  expect(withInput("Why?", Buffer.from("  ERROR\n"))).toEqual({ text: "Why?\n\n  ERROR" });
  expect(withInput("Why?", Buffer.from("\ufeffGrüße\r\n", "utf16le"))).toEqual({ text: "Why?\n\nGrüße" });
  expect(withInput("Why?", Buffer.from("\n"))).toEqual({ text: "Why?" });
  expect(withInput("Why?", Buffer.alloc(99_994, "x")).text).toHaveLength(100_000);
  expect(withInput("Why?", Buffer.alloc(99_995, "x"))).toMatchObject({ text: "Why?", file: { name: "stdin.txt", size: 99_995 } });
  expect(withInput("Why?", Buffer.from([0xff, 0x41]))).toMatchObject({ text: "Why?", file: { name: "stdin.bin", size: 2 } });
});
