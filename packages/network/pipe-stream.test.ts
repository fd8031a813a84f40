import { PassThrough, Readable } from "node:stream";
import { expect, test } from "vitest";
import { pipeStream } from "./pipe-stream.ts";

test("a stream is copied to its end", async () => {
  const target = new PassThrough();
  await new Promise<void>((resolve) => pipeStream(Readable.from(["a", "b"]), target, resolve));
  expect((await target.toArray()).join("")).toBe("ab");
});

test("a target that is already closed destroys the source, and throws nothing", async () => {
  const source = new PassThrough();
  await new Promise<void>((resolve) => pipeStream(source, new PassThrough().destroy(), resolve));
  expect(source.destroyed).toBe(true);
});
