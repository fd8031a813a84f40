import Database from "better-sqlite3";
import { onTestFinished } from "vitest";
import type { HistoryMessage } from "../../../../generated/gateway/types.ts";
import { textFrames } from "../../../../packages/event-log/text-frame.ts";
import { SESSION_MIGRATIONS } from "../../../core/storage/schema/schema.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { type Query, readHistoryBefore } from "../history.ts";

type AnyFields = Record<string, unknown> & { type: string };
type Fields = AnyFields & { turnId: string };

export const SESSION_ID = "11111111-1111-4111-8111-111111111111";

const SAID = new Set(["turn_started", "steered", "turn_complete", "turn_stopped", "turn_error"]);

/** A session log in its own database. */
export class Log {
  readonly query: Query;
  /** Number of bytes of the rows that were read. */
  read = 0;
  readonly #database = new Database(":memory:");
  #seq = 0;

  constructor() {
    onTestFinished(() => void this.#database.close());
    for (const step of SESSION_MIGRATIONS) this.#database.exec(step);
    this.query = async <Row>(sql: string, params: readonly unknown[]) => {
      const rows = this.#database.prepare(sql).all(...params) as Row[];
      this.read += JSON.stringify(rows).length;
      return rows;
    };
  }

  add(...events: AnyFields[]): void {
    for (const event of events) {
      const seq = ++this.#seq;
      const json = JSON.stringify({ ...event, sessionId: SESSION_ID, seq, ts: seq });
      this.#database.prepare("INSERT INTO stored_events (seq, type, json) VALUES (?, ?, ?)").run(seq, event.type, json);
      if (SAID.has(event.type)) this.#database.prepare("INSERT INTO said (seq) VALUES (?)").run(seq);
      if (event.type === "session_rewound") this.#database.prepare("DELETE FROM said WHERE seq > ?").run(event["afterSeq"]);
    }
  }

  /** Records the state of an accepted turn. Its `clientTurnId` is its ID after `client-`. */
  setState(turnId: string, state: "queued" | "running" | "ended"): void {
    const sql = "INSERT INTO turns (turn_id, client_turn_id, state, body, position) VALUES (?, ?, ?, '', 0)";
    this.#database.prepare(sql).run(turnId, `client-${turnId}`, state);
  }

  /** Its session, with the events that were added so far. */
  get session() {
    return { record: { id: SESSION_ID }, log: { committedSeq: this.#seq } };
  }

  /** Returns a storage that can be read only after the write-ahead log was applied. */
  storage(): Storage {
    let isApplied = false;
    const query: Query = (sql, params) => (isApplied ? this.query(sql, params) : Promise.reject(new Error("The events are not applied.")));
    const storage: Pick<Storage, "applyWal" | "query" | "events"> = {
      async applyWal() {
        isApplied = true;
      },
      query: (_database, sql, params) => query(sql, params),
      async events({ afterSeq, untilSeq, maxCount }) {
        const sql = "SELECT json FROM events WHERE seq > ? AND seq <= ? ORDER BY seq LIMIT ?";
        const texts = (await query<{ json: string }>(sql, [afterSeq, untilSeq, maxCount])).map(({ json }) => json);
        return { frames: textFrames(texts), count: texts.length, lastSeq: afterSeq + texts.length };
      },
    };
    return storage as Storage;
  }

  /** A turn with a short text. */
  turn(turnId: string, text: string, answer: string): void {
    this.add(started(turnId, text), complete(turnId, answer));
  }

  before(beforeSeq?: number, limit = 100) {
    return readHistoryBefore(this.query, beforeSeq, limit);
  }

  /** All pages, newest first. */
  async pages(limit = 100): Promise<HistoryMessage[][]> {
    const pages: HistoryMessage[][] = [];
    let before: number | undefined;
    do {
      const { messages, nextBeforeSeq } = await this.before(before, limit);
      pages.push(messages);
      before = nextBeforeSeq ?? undefined;
    } while (before !== undefined);
    return pages;
  }
}

export const started = (turnId: string, text: string): Fields => ({ type: "turn_started", turnId, text, userId: "ada" });
export const complete = (turnId: string, finalText: string): Fields => ({
  type: "turn_complete",
  turnId,
  finalText,
  stopReason: "end_turn",
});
export const stopped = (turnId: string, partialText = ""): Fields => ({ type: "turn_stopped", turnId, partialText });
export const failed = (turnId: string): Fields => ({
  type: "turn_error",
  turnId,
  code: "AGENT_FAILED",
  message: "It crashed.",
  retryable: true,
});
export const delta = (turnId: string, text: string): Fields => ({ type: "text_delta", turnId, text });
export const call = (turnId: string, toolCallId: string, fields: object = {}): Fields => ({
  type: "tool_call_start",
  turnId,
  toolCallId,
  toolName: "run",
  ...fields,
});
