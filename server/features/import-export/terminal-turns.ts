import { lstat } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { filesBelow } from "../../agents/home/home-sources.ts";
import { nullIfAbsent } from "../../core/util/files.ts";
import { nullIfOutside, openInside } from "../../files/workspace/workspace-path.ts";
import type { ReadVisit } from "../../sessions/processes/terminal-visit.ts";
import { isLogName, LogFolder } from "./archive/agent-logs/log-folder.ts";
import { type FilePart, joinedText, type Message } from "./archive/conversations/conversation.ts";
import { conversationEvents } from "./archive/conversations/conversation-events.ts";
import { Tally } from "./tally.ts";

/** Reads what Claude Code or Codex has added to its logs since a session was opened in a terminal. */
export const readVisit: ReadVisit = async ({ processId, since, logs: { root, path }, id, folder }, userId) => {
  const omit = () => undefined;
  const tally = new Tally();
  const logs = new LogFolder({ limits: LIMITS, tally, onBytes: omit });
  const names = (await filesBelow(root, path)).filter(isLogName);
  const isResumed = (name: string) => id !== undefined && name.includes(id);
  let isComplete = id === undefined || names.some(isResumed);
  for (const name of names) {
    const facts = await lstat(join(root, name)).catch(nullIfAbsent);
    if (!facts?.isFile() || facts.mtimeMs < since) continue;
    const isLog = await logs.add({ name, size: facts.size, read: () => piecesOf(root, name) }).catch(() => null);
    // A file that cannot be opened may belong to this session.
    if (isLog === null || (!isLog && name.endsWith(`${id}.jsonl`))) isComplete = false;
  }
  const ids: string[] = [];
  // A fork within the terminal repeats the messages of its original.
  const found = new Map<string, Message>();
  for (const file of logs.sessions()) {
    // The folder may also have the logs of the user's other work.
    if (file.parentId !== null || (file.folder !== folder && !isResumed(file.name))) continue;
    const { errors } = tally.findings;
    const log = await logs.read(file, omit).catch(() => null);
    // The damaged lines of a resumed log may be older than the visit.
    if (log === null || (tally.findings.errors > errors && !isResumed(file.name))) isComplete = false;
    if (log === null) continue;
    const added = withoutExit(log.messages.filter(({ time }) => time !== null && time >= since));
    if (added.length > 0) ids.push(log.id);
    for (const message of added) found.set(JSON.stringify(message), message);
  }
  const messages = [...found.values()].sort((one, other) => (one.time ?? 0) - (other.time ?? 0));
  const mediaOf = ({ name }: FilePart) => ({ name, mimeType: "application/octet-stream" });
  const events = conversationEvents(messages, { sessionId: processId, callPrefix: processId, userId, start: since, mediaOf, omit });
  return { events: events.map(([event]) => event), ids, isComplete };
};

async function* piecesOf(root: string, name: string): AsyncGenerator<Buffer> {
  const file = await openInside(root, name, { follows: "none" }).catch(nullIfOutside);
  if (file !== null) yield* file.pieces();
}

/** Omits the command that has closed Claude Code, and its output. Pure. */
function withoutExit(messages: Message[]): Message[] {
  const last = messages.findLastIndex(({ side }) => side === "user");
  return /^\/(exit|quit)$/.test(joinedText(messages[last]?.parts ?? [])) ? messages.slice(0, last) : messages;
}
