import { expect, test } from "vitest";
import { splitLongText } from "./long-text.ts";

const chunk = (text: string) => ({ sessionUpdate: "agent_message_chunk", messageId: "m", content: { type: "text", text } });

test("a long text is split between characters, and stays one message", () => {
  expect(splitLongText(chunk("ab😀cdef"), 3)).toEqual(["ab😀", "cde", "f"].map(chunk));
  expect(splitLongText(chunk("abc"), 3)).toBeNull();
});
