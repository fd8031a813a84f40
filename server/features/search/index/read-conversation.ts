import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileSaved, Media, SessionRewound } from "../../../../generated/gateway/types.ts";
import type { OpenDatabase } from "../../../core/storage/sqlite/database-pool.ts";
import { CONVERSATION, HAS_TEXT, SEPARATED_TURNS, TURN_PARTS, TURN_START } from "../../../sessions/history/history.ts";
import { separate } from "../../../sessions/state/turn-text.ts";
import { isSearchedWithPrompt } from "./attachments.ts";
import type { Document } from "./document.ts";
import { activityOf } from "./turn-activity.ts";
import { PART_LENGTH, readTurnPart } from "./turn-parts.ts";

type Message = Pick<Document, "type" | "seq" | "time" | "turnId" | "userId" | "role" | "text"> & { attachments?: readonly Media[] };
type Row = Omit<Message, "type" | "role"> & { type: string; attached: string | null; error: string | null };

/** The next part of a conversation. */
export interface Reading {
  /** The last indexed message that was not rewound; 0 if there is none. */
  readonly keptSeq: number;
  /** The last message that was read. Files that were saved after it are read again the next time. */
  readonly readSeq: number;
  /** The event after which the work of the turn that ends at `readSeq` is still unread; null if all of it was read. */
  readonly resumeSeq: number | null;
  readonly messages: readonly Message[];
  readonly hasMore: boolean;
  readonly lastSeq: number;
}

/** Length of the texts, and number of the messages, that are read at a time. */
const READ_LENGTH = 200_000;
const READ_MESSAGES = 500;
/** Length by which the parts of a long message overlap, so that no phrase is cut. */
const OVERLAP = 1000;

// @reads events, said: the index thread has its own connections to the databases.
const MESSAGES = `
  SELECT seq, type, json ->> '$.ts' AS time, json ->> '$.turnId' AS turnId, json ->> '$.userId' AS userId,
    coalesce(json ->> '$.text', json ->> '$.content', json ->> '$.finalText', json ->> '$.partialText', '') AS text,
    json ->> '$.attachments' AS attached, CASE type WHEN 'turn_error' THEN json ->> '$.message' END AS error
  FROM ${CONVERSATION} WHERE seq > ? AND ${HAS_TEXT} ORDER BY seq`;
/** A rewind removes the end of the conversation, so the messages up to this one are unchanged. */
const KEPT = "SELECT coalesce(max(seq), 0) FROM said WHERE seq <= ?";
const STREAMED = `SELECT 1 FROM events WHERE seq BETWEEN ${TURN_START} AND ? AND type = 'text_delta' LIMIT 1`;
const SAVED = "SELECT json FROM events WHERE seq > ? AND seq <= ? AND type IN ('file_saved', 'session_rewound') ORDER BY seq";

/** Reads where the index continues in a conversation, without any messages. */
export function readPosition(session: OpenDatabase, afterSeq: number, resumeSeq: number | null): Reading {
  const keptSeq = afterSeq === 0 ? 0 : (session.statement(KEPT).pluck().get(afterSeq) as number);
  const lastSeq = (session.statement("SELECT last_seq FROM session").pluck().get() as number | undefined) ?? 0;
  return { keptSeq, readSeq: keptSeq, resumeSeq: keptSeq === afterSeq ? resumeSeq : null, messages: [], hasMore: true, lastSeq };
}

/** Reads the next messages, with the tool calls and changed files of the turns that end among them. */
export function readConversation(session: OpenDatabase, afterSeq: number, savedResumeSeq: number | null): Reading {
  const position = readPosition(session, afterSeq, savedResumeSeq);
  const { keptSeq, lastSeq } = position;
  const messages: Message[] = [];
  let { readSeq, resumeSeq } = position;
  let [length, eventLength, hasMore] = [0, 0, false];
  const add = (message: Message) => {
    messages.push(...partsOf(message));
    length += message.text.length;
  };
  const rows = session.statement(MESSAGES).iterate(resumeSeq === null ? keptSeq : keptSeq - 1);
  for (const { attached, error, ...row } of rows as Iterable<Row>) {
    hasMore = messages.length >= READ_MESSAGES || length > READ_LENGTH || eventLength > PART_LENGTH;
    if (hasMore) break;
    readSeq = row.seq;
    if (row.type === "turn_started" || row.type === "steered") {
      add(withAttachments({ ...row, type: "message", role: "user" }, attached));
      continue;
    }
    const answer: Message = { ...row, type: "message", role: "agent", userId: null };
    const part = readTurnPart(session, row.seq, resumeSeq);
    for (const activity of activityOf(part.events)) add({ ...answer, ...activity });
    eventLength += part.length;
    resumeSeq = part.resumeSeq;
    if (resumeSeq !== null) break;
    add({ ...answer, text: answerText(session, row, row.type === "turn_error") });
    add({ ...answer, text: error ?? "" });
  }
  hasMore ||= resumeSeq !== null;
  const all = [...messages, ...savedFiles(session, keptSeq, hasMore ? readSeq : lastSeq)];
  return { keptSeq, readSeq, resumeSeq, messages: all.filter(({ text }) => text !== ""), hasMore, lastSeq };
}

/** Splits a message that is too long for one document. The parts have the same `seq`, and so are one result. */
function partsOf({ attachments, ...message }: Message): Message[] {
  const parts: Message[] = [{ ...message, text: message.text.slice(0, LIMITS.searchTextLength), ...(attachments && { attachments }) }];
  for (let start = LIMITS.searchTextLength - OVERLAP; start + OVERLAP < message.text.length; start += LIMITS.searchTextLength - OVERLAP)
    parts.push({ ...message, text: message.text.slice(start, start + LIMITS.searchTextLength) });
  return parts;
}

/** Adds the attachments that are searched with a prompt, and their names. @param json all attachments of its event */
function withAttachments(prompt: Message, json: string | null): Message {
  const attachments = json === null ? [] : (JSON.parse(json) as Media[]).filter(isSearchedWithPrompt);
  if (attachments.length === 0) return prompt;
  return { ...prompt, attachments, text: [prompt.text, ...attachments.map(({ name, mimeType }) => name || mimeType)].join("\n").trim() };
}

/** Returns the files that users have saved in a range of the log, unless that was rewound. */
function savedFiles(session: OpenDatabase, afterSeq: number, untilSeq: number): Message[] {
  let saved: FileSaved[] = [];
  for (const json of session.statement(SAVED).pluck().all(afterSeq, untilSeq) as string[]) {
    const event = JSON.parse(json) as FileSaved | SessionRewound;
    if (event.type === "file_saved") saved.push(event);
    else saved = saved.filter(({ seq }) => seq <= event.afterSeq);
  }
  return saved.map(({ seq, ts, userId, path }) => ({ type: "file_change", seq, time: ts, turnId: null, userId, role: "user", text: path }));
}

/** Returns the separated text of the turn that ends at an event. The final event of a failed turn does not contain its text. */
function answerText(session: OpenDatabase, { seq, text }: Pick<Message, "seq" | "text">, hasFailed: boolean): string {
  if (!hasFailed && [SEPARATED_TURNS, STREAMED].some((sql) => session.statement(sql).get(seq, seq) === undefined)) return text;
  const parts = session.statement(TURN_PARTS).pluck().all(seq, seq, LIMITS.eventBytes) as string[];
  return separate(parts) ?? (hasFailed ? parts.join("") : text);
}
