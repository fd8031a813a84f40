import type { FileContent, FileEntry, HistoryMessage, HistoryToolCall, Identity, Session, SessionActivity } from "#sdk";
import { readableTitle } from "../../shared/request-subject.ts";
import { shortId } from "../session-reference.ts";
import { harmless, oneLine, type Style } from "../style.ts";
import { statusText } from "./session-status.ts";

const NAME_LENGTH = 200;
const MARKS = { pending: "●", completed: "✓", failed: "✗" };

/** Formats the heading of a session: its name, agent and gateway, and the user. */
export function formatHeading(session: Session, url: string, { email, userId, role, tenantId }: Identity, style: Style): string {
  const who = harmless(email === "" ? userId : email);
  return [
    `${style("bold", oneLine(session.name, NAME_LENGTH))}  ${style("dim", `session ${session.id}`)}`,
    style("dim", `${session.agentType} at ${url}, as ${who}, ${role} of ${tenantId}. /help lists the commands.`),
  ].join("\n");
}

/** Formats the messages of a session, the oldest first. @param cwd the user's own folder, if the session works in it */
export function formatHistory(messages: readonly HistoryMessage[], style: Style, cwd?: string, formatText = harmless): string {
  if (messages.length === 0) return style("dim", "No messages yet.");
  return messages.map((message) => formatMessage(message, style, formatText, cwd)).join("\n");
}

function formatMessage(message: HistoryMessage, style: Style, formatText: (text: string) => string, cwd?: string): string {
  const {
    role,
    writtenBy,
    text,
    separatedText = text,
    toolCalls = [],
    stopReason = "end_turn",
    isPaused,
    isUntaken,
    emptyReason,
  } = message;
  if (writtenBy === "gateway") return style("dim", `Diminuendo: ${harmless(text)}`);
  if (role === "user") return style("bold", `> ${harmless(text)}`) + (isUntaken ? style("yellow", "  (not delivered)") : "");
  const tools = toolCalls.map((call) => style("dim", `  ${callLine(call, cwd)}`));
  const reason = isPaused ? "paused at a usage limit" : stopReason.replaceAll("_", " ");
  const end = stopReason === "end_turn" ? [] : [style("yellow", `  (${reason})`)];
  const empty = emptyReason === undefined ? [] : [style("red", `  ${harmless(emptyReason)}`)];
  return [...tools, ...(text === "" ? [] : [formatText(separatedText)]), ...empty, ...end].join("\n") || style("dim", "  (no answer)");
}

function callLine({ title, toolName, status, inBackground }: HistoryToolCall, cwd?: string): string {
  const name = oneLine(readableTitle(title ?? toolName, [], { cwd }), NAME_LENGTH);
  return inBackground ? `… ${name} · started in the background` : `${MARKS[status]} ${name}`;
}

/** Formats a list of files. */
export function formatFiles(entries: readonly FileEntry[], style: Style): string {
  if (entries.length === 0) return style("dim", "No files.");
  const width = Math.max(...entries.map(({ size }) => String(size).length));
  return entries
    .map(({ path, type, size, iteration }) => {
      const version = iteration === undefined ? "" : style("dim", `  version ${iteration}`);
      const name =
        type === "directory" ? style("cyan", `${harmless(path)}/`) : `${harmless(path)}${type === "link" ? style("dim", " (link)") : ""}`;
      return `${(type === "file" ? String(size) : "").padStart(width)}  ${name}${version}`;
    })
    .join("\n");
}

/** Formats a file's content. */
export function formatFileContent({ content, encoding, size }: FileContent, style: Style): string {
  if (encoding === "base64") return style("dim", `Binary file of ${size} bytes.`);
  return content === "" ? style("dim", "The file is empty.") : harmless(content).replace(/\n$/, "");
}

/** Formats a list of sessions. */
export function formatSessions(all: readonly SessionActivity[], currentId: string, style: Style): string {
  const width = Math.max(...all.map((activity) => statusText(activity).length));
  return all
    .map((activity) => {
      const { id, name, agentType } = activity.session;
      const title = oneLine(name, NAME_LENGTH);
      return `${id === currentId ? style("green", "*") : " "} ${shortId(id)}  ${statusText(activity).padEnd(width)}  ${agentType.padEnd(14)}  ${title}`;
    })
    .join("\n");
}
