import type { ConversationStarted, HistoryMessage, HistoryToolCall } from "../../../generated/gateway/types.ts";
import { MarkdownPool } from "../../core/markdown/markdown-pool.ts";
import type { SessionRef } from "../../core/request/call.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { fenced, inlineMarkdown, STRAY_END_TAG } from "../../core/util/escaping.ts";
import { embedKeptFiles } from "../../files/workspace/kept-files.ts";
import type { HistoryService } from "./history-service.ts";

const PAGE_EVENTS = 1000;
const PAGE_MESSAGES = 200;
/** Size from which a chunk of lines is sent, in UTF-16 units. */
const CHUNK_UNITS = 256 * 1024;
const CONTAINED = new MarkdownPool<string | null>(new URL("../../core/markdown/contained.worker.ts", import.meta.url));
/** Characters without which a text needs no change in a Markdown export. */
const MARKUP = /[<\]#`~]/;
/** Characters without which a title needs no change. Its emphasis is escaped too. */
const LINE_MARKUP = /[`*_~[\]<>#&|]|\\(?![\w\s])/;

/** Exports the log of a session with one event per line. Linked media files are embedded. */
export async function* exportJsonLines(
  history: HistoryService,
  session: SessionRef,
  storage: Pick<Storage, "layout" | "files">,
): AsyncGenerator<string> {
  for (let after = 0; ;) {
    const { texts, reached, hasMore } = await history.eventTexts(session, after, PAGE_EVENTS);
    let lines = "";
    for (const text of texts) {
      for await (const piece of embedKeptFiles(text, storage, session.record.id)) {
        lines += piece;
        if (lines.length < CHUNK_UNITS) continue;
        yield lines;
        lines = "";
      }
      lines += "\n";
    }
    if (lines !== "") yield lines;
    if (!hasMore) return;
    after = reached;
  }
}

/**
 * Exports the conversation of a session as Markdown.
 *
 * @param name name of the session, used as the title
 */
export async function* exportMarkdown(
  history: HistoryService,
  session: SessionRef,
  name: string,
  tenantId: string,
): AsyncGenerator<string> {
  yield `# ${lineText(name)}\n`;
  for (let after = 0; ;) {
    const messages = await history.messagesAfter(session, after, PAGE_MESSAGES);
    const last = messages[PAGE_MESSAGES - 1];
    const starts = await history.conversationStarts(session, { afterSeq: after, untilSeq: last?.seq ?? session.log.committedSeq });
    for (const part of [...messages, ...starts].sort((one, other) => one.seq - other.seq)) {
      const text = await sectionText(tenantId, "role" in part ? (part.separatedText ?? part.text) : (part.summary ?? ""));
      yield "role" in part ? messageMarkdown(part, text) : startMarkdown(part, text);
    }
    if (last === undefined) return;
    after = last.seq;
  }
}

/** Returns a text in a form that cannot run in a viewer, or reach into the next section. */
async function sectionText(tenantId: string, text: string): Promise<string> {
  return MARKUP.test(text) ? ((await CONTAINED.convert(tenantId, text)) ?? fenced(text)) : text;
}

function lineText(text: string): string {
  return LINE_MARKUP.test(text.replaceAll(STRAY_END_TAG, "/")) ? inlineMarkdown(text) : text.replaceAll(/\s+/g, " ");
}

function startMarkdown({ agentType, ts }: ConversationStarted, summary: string): string {
  return `\n## New conversation with ${agentType}, ${new Date(ts).toISOString()}\n${summary === "" ? "" : `\n${summary}\n`}`;
}

function messageMarkdown(message: HistoryMessage, text: string): string {
  const { role, writtenBy, ts, toolCalls = [] } = message;
  const tools = toolCalls.map(toolMarkdown).join("");
  const remark = remarkOn(message);
  const ending = remark === undefined ? "" : `\n*${inlineMarkdown(remark)}*\n`;
  const author = role === "agent" ? "Agent" : writtenBy === "gateway" ? "Diminuendo" : "User";
  return `\n## ${author}, ${new Date(ts).toISOString()}\n\n${tools === "" ? "" : `${tools}\n`}${text}\n${ending}`;
}

function toolMarkdown({ title, toolName, status, inBackground }: HistoryToolCall): string {
  return `- ${lineText(title ?? toolName)} (${inBackground ? "started in the background" : status})\n`;
}

function remarkOn({ isUntaken, isPaused, emptyReason, stopReason }: HistoryMessage): string | undefined {
  if (isUntaken) return "not delivered";
  if (isPaused) return "paused at a usage limit";
  return emptyReason ?? (stopReason === "end_turn" ? undefined : stopReason);
}
