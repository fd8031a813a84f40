import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { type StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { readersOf } from "../../../core/request/session-access.ts";
import type { OpenDatabase } from "../../../core/storage/database-pool.ts";
import type { Layout } from "../../../core/storage/layout.ts";
import { readDatabase } from "../../../core/storage/read-database.ts";
import { CONVERSATION, HAS_TEXT, SEPARATED_TURNS, TURN_PARTS } from "../../../sessions/history/history.ts";
import { readSessionIn } from "../../../sessions/session-store.ts";
import { separate } from "../../../sessions/state/turn-text.ts";
import { BLANK, type Document, SESSIONS, sessionAudience } from "./document.ts";
import type { RunSql } from "./engine.ts";
import type { SourceDocuments } from "./source-documents.ts";

/** State of a session after some of its changes were indexed. */
export type SessionProgress =
  | "done"
  /** There are further changes. */
  | "more"
  /** The registry knows of events that the database of the session lacks. */
  | "behind"
  /** The session is a fork or an import that is not complete, or the disk is too full. */
  | "waiting";

export interface SessionIndexerOptions {
  readonly index: RunSql;
  readonly registry: RunSql;
  readonly documents: SourceDocuments;
  readonly layout: Layout;
  /** Whether documents may be added. */
  readonly hasRoom: boolean;
  /** Receives the error of a session that cannot be read. It is left out until it changes again. */
  readonly onFault: (sessionId: string, error: StorageError) => void;
}

type Message = Pick<Document, "seq" | "time" | "turnId" | "userId" | "role" | "text">;

/** The next part of a conversation. */
interface Reading {
  /** The last indexed message that was not rewound; 0 if there is none. */
  readonly keptSeq: number;
  readonly messages: readonly Message[];
  readonly hasMore: boolean;
  readonly lastSeq: number;
}

const NOTHING: Reading = { keptSeq: 0, messages: [], hasMore: false, lastSeq: 0 };
/** Length of the texts, and number of the messages, that are read at a time. */
const READ_LENGTH = 200_000;
const READ_MESSAGES = 500;

// @reads events, said: the index thread has its own connections to the databases.
const MESSAGES = `
  SELECT seq, type, json ->> '$.ts' AS time, json ->> '$.turnId' AS turnId, json ->> '$.userId' AS userId,
    coalesce(json ->> '$.text', json ->> '$.content', json ->> '$.finalText', json ->> '$.partialText', '') AS text
  FROM ${CONVERSATION} WHERE seq > ? AND ${HAS_TEXT} ORDER BY seq`;
/** A rewind removes the end of the conversation, so the messages up to this one are unchanged. */
const KEPT = "SELECT coalesce(max(seq), 0) FROM said WHERE seq <= ?";
const SAVE = `
  INSERT INTO sessions (source, seq, stamp) VALUES (?, ?, ?) ON CONFLICT (source) DO UPDATE SET seq = excluded.seq, stamp = excluded.stamp`;

/** Makes the documents of sessions agree with their names and conversations. */
export class SessionIndexer {
  readonly #options: SessionIndexerOptions;

  constructor(options: SessionIndexerOptions) {
    this.#options = options;
  }

  /** Indexes the next changes of a session. @param isApplied whether its database has just received all committed events */
  async advance(source: string, isApplied: boolean): Promise<SessionProgress> {
    const { index, registry, documents, layout, hasRoom } = this.#options;
    const sessionId = source.slice(SESSIONS.length);
    const row = await readSessionIn(registry, sessionId);
    if (row === null) {
      await index("DELETE FROM sessions WHERE source = ?", source);
      return (await documents.removeSome(source, 0)) ? "more" : "done";
    }
    if (row.isCopying) return "waiting";
    const readers = readersOf(row);
    const stamp = JSON.stringify([row.epoch, row.agentType, row.projectId, ...(readers ?? [])]);
    const [known] = await index<{ seq: number }>("SELECT seq FROM sessions WHERE source = ? AND stamp = ?", source, stamp);
    const reading = this.#read(sessionId, known?.seq ?? 0);
    if (reading === null) return "done";
    // In a cluster the database is a copy, which may be missing, or older than the one that was indexed last.
    if (!isApplied && reading.lastSeq < Math.max(known?.seq ?? 0, layout.hasCopies ? row.lastSeq : 0)) return "behind";
    // A copy that cannot be completed must not remove what other gateways have indexed.
    if (layout.hasCopies && reading.lastSeq < (known?.seq ?? 0)) return "done";
    if (reading.keptSeq !== known?.seq) await index(SAVE, source, reading.keptSeq, stamp);
    if (await documents.removeSome(source, reading.keptSeq + 1)) return "more";
    if (!hasRoom) return "waiting";
    const shared = { ...BLANK, subject: source, audience: sessionAudience(readers), agentType: row.agentType, projectId: row.projectId };
    await documents.replace(source, [{ ...shared, type: "session", time: row.createdAt, userId: row.createdBy, title: row.name }]);
    const messages = reading.messages.map((message): Document => ({ ...shared, ...message, type: "message" }));
    const [withText, last] = [messages.filter(({ text }) => text !== ""), messages.at(-1)];
    await documents.add(source, withText);
    if (last !== undefined) await index(SAVE, source, last.seq, stamp);
    if (reading.hasMore) return "more";
    return reading.lastSeq < row.lastSeq ? "behind" : "done";
  }

  /** Returns null if the session cannot be read. Its errors must not be taken for damage of the index. */
  #read(sessionId: string, afterSeq: number): Reading | null {
    const { layout, onFault } = this.#options;
    try {
      return readDatabase(layout.sessionDatabase(sessionId), (session) => readConversation(session, afterSeq)) ?? NOTHING;
    } catch (error) {
      const failure = toStorageError(error);
      if (failure.failure === "full") throw failure;
      onFault(sessionId, failure);
      return null;
    }
  }
}

function readConversation(session: OpenDatabase, afterSeq: number): Reading {
  const keptSeq = session.statement(KEPT).pluck().get(afterSeq) as number;
  const lastSeq = (session.statement("SELECT last_seq FROM session").pluck().get() as number | undefined) ?? 0;
  const messages: Message[] = [];
  let length = 0;
  for (const { type, ...row } of session.statement(MESSAGES).iterate(keptSeq) as Iterable<Omit<Message, "role"> & { type: string }>) {
    if (messages.length === READ_MESSAGES || length > READ_LENGTH) return { keptSeq, messages, hasMore: true, lastSeq };
    const isByUser = type === "turn_started" || type === "steered";
    const text = isByUser ? row.text : answerOf(session, row, type === "turn_error");
    messages.push({ ...row, text, role: isByUser ? "user" : "agent", userId: isByUser ? row.userId : null });
    length += text.length;
  }
  return { keptSeq, messages, hasMore: false, lastSeq };
}

/** Returns the separated text of the turn that ends at an event. The final event of a failed turn does not contain its text. */
function answerOf(session: OpenDatabase, { seq, text }: Pick<Message, "seq" | "text">, hasFailed: boolean): string {
  if (!hasFailed && session.statement(SEPARATED_TURNS).get(seq, seq) === undefined) return text;
  const parts = session.statement(TURN_PARTS).pluck().all(seq, seq, LIMITS.eventBytes) as string[];
  return separate(parts) ?? (hasFailed ? parts.join("") : text);
}
