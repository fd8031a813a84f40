import type { ToolCallContent } from "@agentclientprotocol/sdk";
import type { ToolContent } from "../../../../generated/gateway/types.ts";
import { pathBelow } from "./client-folder.ts";
import { contentBlock } from "./media-blocks.ts";

/**
 * Converts the content of a tool call.
 *
 * @param cwd absolute path of the client's folder
 * @param showTerminal returns the content for a terminal, or null to omit it
 */
export function shownContent(
  content: readonly ToolContent[],
  cwd: string,
  showTerminal: (terminalId: string) => ToolCallContent | null,
): ToolCallContent[] {
  const shownItem = (item: ToolContent): ToolCallContent | null => {
    switch (item.type) {
      case "text":
        return { type: "content", content: contentBlock(item.text, item.media, cwd) };
      case "diff":
        return { type: "diff", path: pathBelow(cwd, item.path), oldText: item.oldText, newText: item.newText };
      case "terminal":
        return showTerminal(item.terminalId);
    }
  };
  return content.flatMap((item) => shownItem(item) ?? []);
}

/** Creates tool call content from a text. */
export function textContent(text: string): ToolCallContent {
  return { type: "content", content: { type: "text", text } };
}
