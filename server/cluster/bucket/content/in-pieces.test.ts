import { PassThrough } from "node:stream";
import { expect, test, vi } from "vitest";
import { inPieces } from "./in-pieces.ts";

test("a piece ends at its size, after a pause, and before a failure", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const source = new PassThrough({ objectMode: true });
  const pieces = inPieces(source, 4);
  const next = async (ms: number, ...chunks: string[]) => {
    for (const chunk of chunks) source.write(Buffer.from(chunk));
    const piece = pieces.next();
    await vi.advanceTimersByTimeAsync(ms);
    if (chunks.includes("!")) source.destroy(new Error("cut"));
    return String((await piece).value);
  };
  expect([await next(0, "ab", "cd", "e"), await next(1000), await next(0, "f", "!")]).toEqual(["abcd", "e", "f!"]);
  await expect(pieces.next()).rejects.toThrow("cut");
});
