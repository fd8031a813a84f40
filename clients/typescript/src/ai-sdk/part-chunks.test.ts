import { readUIMessageStream, type UIMessageChunk } from "ai";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ChatPart } from "../chat/chat-message.ts";
import { turnParts } from "../chat/view-messages.ts";
import { advance, EMPTY_VIEW } from "../view/index.ts";
import { randomLog } from "../view/testing/random-log.ts";
import { chunksBetween } from "./part-chunks.ts";

async function read(chunks: readonly UIMessageChunk[]): Promise<unknown> {
  const stream = new ReadableStream<UIMessageChunk>({
    start(controller) {
      for (const chunk of chunks) controller.enqueue(chunk);
      controller.close();
    },
  });
  let parts: unknown = [];
  for await (const message of readUIMessageStream({ stream, terminateOnError: true })) parts = message.parts;
  return parts;
}

test("the AI SDK builds the same parts from the chunks of a turn as the history has, however the events are batched", async () => {
  const property = fc.property(randomLog, fc.integer({ min: 1, max: 4 }), async (log, size) => {
    const events = log.filter((event) => "turnId" in event && event.turnId === "turn-0");
    const chunks: UIMessageChunk[] = [];
    let view = EMPTY_VIEW;
    let parts: ChatPart[] = [];
    for (let start = 0; start < events.length; start += size) {
      view = advance(view, events.slice(start, start + size));
      const later = view.turns.flatMap(turnParts);
      chunks.push(...chunksBetween(parts, later));
      parts = later;
    }
    expect(await read(chunks)).toEqual(parts);
  });
  await fc.assert(property, { numRuns: 200 });
});

test("text that grows is sent once, and parts without changes are not sent again", () => {
  const tool = (): ChatPart => ({ type: "dynamic-tool", toolCallId: "1", toolName: "ls", state: "input-available", input: { path: "." } });
  const text = (text: string): ChatPart => ({ type: "text", text, state: "streaming" });
  expect(chunksBetween([tool(), text("Hel")], [tool(), text("Hello")])).toEqual([{ type: "text-delta", id: "text 1", delta: "lo" }]);
});
