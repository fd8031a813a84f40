import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { createUnshared, shareDatabase } from "./database-files.ts";
import type { OpenDatabase } from "./open-database.ts";
import { CONVERSATION_TYPES, createSession, EventInserter, projectEvent, saveTotals } from "./session-database.ts";
import { addEvent, type CountedEvent, EMPTY_TOTALS, isCounted, isUpdate, type SessionTotals } from "./session-totals.ts";

const INSERT_TURN = "INSERT OR IGNORE INTO turns (turn_id, client_turn_id, state, body, position) VALUES (?, ?, 'ended', '', ?)";

/** Writes a whole log to a new session database, without the write-ahead log. All of its turns must have ended. */
export class LogLoader {
  readonly #database: OpenDatabase;
  readonly #rows: EventInserter;
  #totals = { ...EMPTY_TOTALS };

  /** @param path a new file. It keeps its identity when its folder is moved */
  constructor(path: string, { sessionId, tenantId, epoch }: { sessionId: string; tenantId: string; epoch: string }) {
    this.#database = createUnshared(path);
    this.#rows = new EventInserter(this.#database);
    this.#database.statement("BEGIN").run();
    createSession(this.#database, sessionId, tenantId, epoch);
  }

  get totals(): Readonly<SessionTotals> {
    return this.#totals;
  }

  /** Adds the next event. @param json the event as clients receive it */
  add(event: DurableEventBody, ts: number, json: string): void {
    const database = this.#database;
    const { type } = event;
    const seq = ++this.#totals.lastSeq;
    if (isUpdate(event)) this.#totals.updatedAt = ts;
    this.#rows.add(seq, type, json);
    if (isCounted(type)) this.#totals = addEvent(this.#totals, event as CountedEvent);
    if (type === "turn_started") database.statement(INSERT_TURN).run(event.turnId, event.clientTurnId ?? null, seq);
    if (CONVERSATION_TYPES.has(type)) database.statement("INSERT INTO said (seq) VALUES (?)").run(seq);
    else if (isCounted(type) && type !== "queue.updated") projectEvent(database, { ...event, seq, ts } as CountedEvent);
  }

  /** Completes the database, and closes it. */
  finish(): void {
    this.#rows.finish();
    saveTotals(this.#database, this.#totals);
    this.#database.statement("COMMIT").run();
    shareDatabase(this.#database);
  }

  /** Closes the database after a failure. It cannot be used. */
  close(): void {
    this.#database.close();
  }
}
