import * as fc from "fast-check";
import { expect, test } from "vitest";
import * as ws from "ws";
import { frameAt, payloads, skipFrames, textFrame, textFrames } from "./text-frame.ts";

interface FrameReceiver {
  on(event: "message", listener: (data: Buffer) => void): void;
  on(event: "error", listener: (error: Error) => void): void;
  write(bytes: Buffer): void;
}

/** The parser of the library, which its types do not declare. */
const { Receiver } = ws as unknown as { Receiver: new (options: object) => FrameReceiver };

/** Decodes frames with the WebSocket library. */
function received(bytes: Buffer): string[] {
  const texts: string[] = [];
  const receiver = new Receiver({ isServer: false, allowSynchronousEvents: true });
  receiver.on("message", (data) => texts.push(String(data)));
  receiver.on("error", (error) => {
    throw error;
  });
  receiver.write(bytes);
  return texts;
}

test.each([0, 1, 125, 126, 127, 65_535, 65_536, 65_537])("a payload of %i bytes is encoded according to RFC 6455", (length) => {
  const text = "x".repeat(length);
  expect(received(textFrame(text))).toEqual([text]);
  expect([...payloads(textFrame(text))]).toEqual([text]);
  expect(textFrame(text).length - length).toBe(length < 126 ? 2 : length < 65_536 ? 4 : 10);
  expect(received(textFrames(["é", text, "😀"]))).toEqual(["é", text, "😀"]);
});

test("a sequence of frames is divided correctly, for any content", async () => {
  await fc.assert(
    fc.property(fc.array(fc.string({ unit: "binary", maxLength: 300 })), fc.nat(), (texts, skipped) => {
      const wellFormed = texts.map((text) => text.toWellFormed());
      const run = Buffer.concat(wellFormed.map(textFrame));
      expect([...payloads(run)]).toEqual(wellFormed);
      const count = skipped % (texts.length + 1);
      expect([...payloads(skipFrames(run, count))]).toEqual(wellFormed.slice(count));
    }),
  );
});

test("a truncated frame throws an error", () => {
  const frame = textFrame("x".repeat(200));
  for (let length = 0; length < frame.length; length++) expect(() => frameAt(frame.subarray(0, length), 0)).toThrow(RangeError);
});

test("a frame has no lone surrogate", () => {
  expect(received(textFrame(JSON.stringify("a\ud83d")))).toEqual(['"a\ufffd"']);
});

test("skipping more frames than there are leaves nothing", () => {
  expect(skipFrames(textFrames(["a", "b"]), 3)).toHaveLength(0);
});
