import { type StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { copiesOf, readStoredSession } from "../../../agents/acp/session/agent-memory.ts";
import { readersOf } from "../../../core/request/session-access.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { readDatabase } from "../../../core/storage/sqlite/open-database.ts";
import { fieldsOf } from "../../../core/util/objects.ts";
import { MemoryFile } from "../../../sessions/agent/agent-files.ts";
import { readSessionIn } from "../../../sessions/session-store.ts";
import { markAttachments } from "./attachments.ts";
import { BLANK, type Document, SESSIONS, sessionAudience } from "./document.ts";
import type { RunSql } from "./engine.ts";
import { type Reading, readConversation, readPosition } from "./read-conversation.ts";
import { OF_SOURCE, type SourceDocuments } from "./source-documents.ts";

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

/** The last message that was read, and the progress within its turn. */
type Position = { readonly seq: number } & Pick<Reading, "resumeSeq">;

const START: Position = { seq: 0, resumeSeq: null };
const NOTHING: Reading = { keptSeq: 0, readSeq: 0, resumeSeq: null, messages: [], hasMore: false, lastSeq: 0 };
const OUTDATED = `SELECT seq ${OF_SOURCE} AND seq > ? ORDER BY seq LIMIT 1`;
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
    const known = await this.#position(source, stamp);
    // Removing takes many calls, each of which would read the same messages.
    const isRemoving = (await index(OUTDATED, source, known?.seq ?? 0)).length > 0;
    const reading = this.#read(sessionId, known ?? START, isRemoving ? readPosition : readConversation);
    if (reading === null) return "done";
    // In a cluster the database is a copy, which may be missing, or older than the one that was indexed last.
    if (!isApplied && reading.lastSeq < Math.max(known?.seq ?? 0, layout.hasCopies ? row.lastSeq : 0)) return "behind";
    // A copy that cannot be completed must not remove what other gateways have indexed.
    if (layout.hasCopies && reading.lastSeq < (known?.seq ?? 0)) return "done";
    if (reading.keptSeq !== known?.seq) await index(SAVE, source, reading.keptSeq, stamp);
    if (await documents.removeSome(source, reading.keptSeq + 1)) return "more";
    if (!hasRoom) return "waiting";
    const shared = { ...BLANK, subject: source, audience: sessionAudience(readers), agentType: row.agentType, projectId: row.projectId };
    const stored = await readStoredSession(new MemoryFile(layout, sessionId));
    const present = [fieldsOf(row.metadata["importedFrom"])["id"], stored?.acpSessionId, ...copiesOf(stored).ids];
    // After a rewind, only the index has the earlier IDs.
    const [indexed] = await index<{ text: string }>(`SELECT text ${OF_SOURCE} AND seq = 0`, source);
    const agentIds = new Set([...present, ...(indexed?.text.split("\n") ?? [])]);
    const text = [...agentIds].filter((id) => typeof id === "string" && id !== "").join("\n");
    await documents.replace(source, [{ ...shared, type: "session", time: row.createdAt, userId: row.createdBy, title: row.name, text }]);
    await documents.add(
      source,
      reading.messages.map((message): Document => ({ ...shared, ...message })),
    );
    for (const { seq, attachments } of reading.messages) if (attachments) await markAttachments(index, sessionId, seq, attachments);
    await index(SAVE, source, reading.readSeq, `${stamp}${reading.resumeSeq ?? ""}`);
    if (reading.hasMore) return "more";
    return reading.lastSeq < row.lastSeq ? "behind" : "done";
  }

  /** Returns null if the session is new or has another stamp. While a turn is partly indexed, `resumeSeq` follows the stored stamp. */
  async #position(source: string, stamp: string): Promise<Position | null> {
    const [row] = await this.#options.index<{ seq: number; stamp: string }>("SELECT seq, stamp FROM sessions WHERE source = ?", source);
    if (!row?.stamp.startsWith(stamp)) return null;
    return { seq: row.seq, resumeSeq: row.stamp === stamp ? null : Number(row.stamp.slice(stamp.length)) };
  }

  /** Returns null if the session cannot be read. Its errors must not be taken for damage of the index. */
  #read(sessionId: string, { seq, resumeSeq }: Position, read: typeof readConversation): Reading | null {
    const { layout, onFault } = this.#options;
    try {
      return readDatabase(layout.sessionDatabase(sessionId), (session) => read(session, seq, resumeSeq)) ?? NOTHING;
    } catch (error) {
      const failure = toStorageError(error);
      if (failure.failure === "full") throw failure;
      onFault(sessionId, failure);
      return null;
    }
  }
}
