import type { FileContent, FileEntry, HistoryMessage, Identity, Session, SessionActivity } from "#sdk";
import { readableTitle } from "../../shared/request-subject.ts";
import { shortId } from "../session-reference.ts";
import { harmless, oneLine, type Style } from "../style.ts";
import { statusText } from "./session-status.ts";

const NAME_LENGTH = 200;

/** Formats the heading of a session: its name, agent and gateway, and the user. */
export function formatHeading(session: Session, url: string, { email, userId, role, tenantId }: Identity, style: Style): string {
  const who = harmless(email === "" ? userId : email);
  return [
    `${style("bold", oneLine(session.name, NAME_LENGTH))}  ${style("dim", `session ${session.id}`)}`,
    style("dim", `${session.agentType} at ${url}, as ${who}, ${role} of ${tenantId}. /help lists the commands.`),
  ].join("\n");
}

/** Formats the messages of a session, the oldest first. @param cwd the user's own folder, if the session works in it */
export function formatHistory(messages: readonly HistoryMessage[], style: Style, cwd?: string): string {
  if (messages.length === 0) return style("dim", "No messages yet.");
  return messages.map((message) => formatMessage(message, style, cwd)).join("\n");
}

function formatMessage(
  { role, writtenBy, text, separatedText = text, toolCalls = [], stopReason }: HistoryMessage,
  style: Style,
  cwd?: string,
): string {
  if (writtenBy === "gateway") return style("dim", `Diminuendo: ${harmless(text)}`);
  if (role === "user") return style("bold", `> ${harmless(text)}`);
  const tools = toolCalls.map(({ title, toolName, status }) =>
    style("dim", `  ${mark(status)} ${oneLine(readableTitle(title ?? toolName, [], { cwd }), NAME_LENGTH)}`),
  );
  const end = stopReason === undefined || stopReason === "end_turn" ? [] : [style("yellow", `  (${stopReason.replaceAll("_", " ")})`)];
  return [...tools, ...(text === "" ? [] : [harmless(separatedText)]), ...end].join("\n") || style("dim", "  (no answer)");
}

function mark(status: "pending" | "completed" | "failed"): string {
  return { pending: "●", completed: "✓", failed: "✗" }[status];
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
