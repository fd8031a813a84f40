import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { wholeEvents } from "./whole-events.ts";

test("wherever a stream is cut into chunks, only whole events are passed on", async () => {
  const whole = 'id: 1\nevent: a\ndata: "é😀"\n\n: heartbeat\n\nevent: b\ndata: 2\n\n';
  const bytes = Buffer.from(`${whole}event: c\ndata: 3\n`);
  for (let size = 1; size <= bytes.length; size++) {
    const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) => bytes.subarray(index * size, (index + 1) * size));
    const texts: string[] = await Readable.from(wholeEvents(Readable.from(chunks))).toArray();
    expect(texts.join("")).toBe(whole);
    expect(texts.filter((text) => !text.endsWith("\n\n"))).toEqual([]);
  }
});
