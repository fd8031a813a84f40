import type { OpenDatabase } from "../sqlite/open-database.ts";

const COLUMNS = 5;
const ROWS_AT_ONCE = 32;
const INSERT_ONE = `INSERT INTO stored_events (seq, type, json, ts, turn, rest) VALUES (?, ?, '', ?, ?, ?)`;
const INSERT_MANY = `${INSERT_ONE}${", (?, ?, '', ?, ?, ?)".repeat(ROWS_AT_ONCE - 1)}`;
const INSERT_WHOLE = "INSERT INTO stored_events (seq, type, json) VALUES (?, ?, ?)";
/** The prefix of an event, as the view `events` restores it. */
const HEAD = /^\{"type":"([^"]+)","sessionId":"([^"]+)","seq":([1-9]\d*),"ts":([1-9]\d{0,14})(?:,"turnId":"([\w-]+)")?/;

/** Inserts events in the form of `COMPACT_EVENTS`, several per statement, because most of the cost is per call. */
export class EventInserter {
  readonly #database: OpenDatabase;
  readonly #sessionId: unknown;
  #values: (bigint | number | string | null)[] = [];
  /** The last row that has the ID of a turn. */
  #turn = { id: "", seq: 0 };

  /** @param database must have the row of the session */
  constructor(database: OpenDatabase) {
    this.#database = database;
    this.#sessionId = database.statement("SELECT id FROM session").pluck().get();
  }

  add(seq: number, type: string, json: string): void {
    const [head, ownType, sessionId, ownSeq, ts, turnId] = HEAD.exec(json) ?? [];
    if (head === undefined || ownType !== type || sessionId !== this.#sessionId || Number(ownSeq) !== seq) {
      this.#database.statement(INSERT_WHOLE).run(seq, type, json);
      return;
    }
    this.#values.push(seq, type, Number(ts), turnId === undefined ? null : this.#turnColumn(turnId, seq), json.slice(head.length));
    if (this.#values.length < ROWS_AT_ONCE * COLUMNS) return;
    this.#database.statement(INSERT_MANY).run(...this.#values);
    this.#values = [];
  }

  /** Inserts the remaining events. */
  finish(): void {
    const insert = this.#database.statement(INSERT_ONE);
    for (let at = 0; at < this.#values.length; at += COLUMNS) insert.run(...this.#values.slice(at, at + COLUMNS));
    this.#values = [];
  }

  #turnColumn(id: string, seq: number): bigint | string {
    // A number would be stored as a floating-point value.
    if (id === this.#turn.id) return BigInt(seq - this.#turn.seq);
    this.#turn = { id, seq };
    return id;
  }
}
