import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { DurableEventBody } from "../../../../generated/gateway/serializers.ts";
import { createUnshared, openInMemory, shareDatabase, writeShared } from "../sqlite/database-files.ts";
import type { OpenDatabase } from "../sqlite/open-database.ts";
import { EventInserter } from "./event-inserter.ts";
import { CONVERSATION_TYPES, createSession, projectEvent, saveTotals } from "./session-database.ts";
import { addEvent, type CountedEvent, EMPTY_TOTALS, isCounted, isUpdate, type SessionTotals } from "./session-totals.ts";

const INSERT_TURN = "INSERT OR IGNORE INTO turns (turn_id, client_turn_id, state, body, position) VALUES (?, ?, 'ended', '', ?)";
/** Length of the events from which a log is continued in its file. */
export const MAX_MEMORY_UNITS = 4 * 1024 * 1024;

/**
 * An empty database in memory that no loader uses. A loader fills it, writes it to a file, and rolls it back. This saves opening a
 * database, parsing its schema and preparing statements for each session.
 */
let spare: OpenDatabase | null = null;

/** Writes a whole log to a new session database, without the write-ahead log. All of its turns must have ended. */
export class LogLoader {
  readonly #path: string;
  #database: OpenDatabase;
  #rows: EventInserter;
  #place: "memory" | "file" | "closed" = "memory";
  #units = 0;
  #totals = { ...EMPTY_TOTALS };

  /** @param path a new file. It keeps its identity when its folder is moved */
  constructor(path: string, { sessionId, tenantId, epoch }: { sessionId: string; tenantId: string; epoch: string }) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, "", { flag: "wx" });
    this.#path = path;
    this.#database = spare ?? openInMemory("");
    spare = null;
    this.#database.statement("BEGIN").run();
    createSession(this.#database, sessionId, tenantId, epoch, path);
    this.#rows = new EventInserter(this.#database);
  }

  get totals(): Readonly<SessionTotals> {
    return this.#totals;
  }

  /** Adds the next event. @param json the event as clients receive it */
  add(event: DurableEventBody, ts: number, json: string): void {
    this.#units += json.length;
    if (this.#place === "memory" && this.#units > MAX_MEMORY_UNITS) this.#moveToFile();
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
    if (this.#place === "memory") writeShared(this.#path, this.#database);
    else {
      this.#database.statement("COMMIT").run();
      shareDatabase(this.#database);
    }
    this.close();
  }

  /** Releases the database. Its file can be used only after `finish`. */
  close(): void {
    if (this.#place === "file") this.#database.close();
    if (this.#place === "memory") {
      if (this.#database.isInTransaction) this.#database.statement("ROLLBACK").run();
      spare?.close();
      spare = this.#database;
    }
    this.#place = "closed";
  }

  #moveToFile(): void {
    this.#rows.finish();
    const file = createUnshared(this.#path, this.#database);
    this.close();
    this.#place = "file";
    this.#database = file;
    this.#rows = new EventInserter(file);
    file.statement("BEGIN").run();
  }
}
