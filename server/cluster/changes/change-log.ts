import { CoalescedTask } from "../../core/util/coalesced-task.ts";
import { SerialQueue } from "../../core/util/serial-queue.ts";
import { type Database, leftCluster, type Prepared, type Query, violates } from "../database/database.ts";
import { WRITER } from "../database/tables/core.ts";
import type { Fence } from "../fence.ts";
import { bodyOf, type Entry, entriesOf, type PlacedEntry, type StoredChange } from "./entries.ts";

/*
 * Appends take their numbers from a sequence and no lock, so gateways commit at the same time. A reader that finds a number missing
 * inserts an empty row for it. That waits for a transaction that has the number, or fills the gap that a failed one has left.
 */

export interface ChangeLogOptions {
  readonly id: string;
  readonly database: Database;
  readonly fence: Fence;
  /** Rejects if this gateway has no room for a transaction. */
  readonly checkRoom: () => Promise<void>;
  /** Applies entries in their order. Returns the outcome of each, which may be an error. Throws if the copies can no longer follow. */
  readonly apply: (entries: readonly PlacedEntry[]) => Promise<unknown[]>;
  /** Called with the error of an entry of `appendWith`, whose outcome no caller receives. */
  readonly onRejected: (error: Error) => void;
}

/** Inserts a row of `changes` as a part of another statement, which defines `writer` and has the gateway as `$1`. */
export function insertChange(serial: string, body: string, condition = "true"): string {
  return `INSERT INTO changes (gateway, serial, body) SELECT $1, ${serial}, ${body} FROM writer WHERE ${condition}
    ON CONFLICT (gateway, serial) DO NOTHING`;
}

/** Runs a statement that contains `insertChange`, and returns the number of rows of `writer` as `count`. */
export type Write = (query: Query, serial: number, body: string | null, isRepeated: boolean) => Promise<{ count: number }[]>;

const CHANNEL = "diminuendo_changes";
/** A page ends with the row at which it reaches either limit, so that it fits into memory and into the time limit of a statement. */
const PAGE_ROWS = 500;
const PAGE_BYTES = 4 * 1024 * 1024;
/** Time for which `sync` waits for PostgreSQL, in ms. */
const SYNC_MS = 30_000;
/** Minimum time between two notifications of this gateway, in ms. Each locks the whole server while it commits. */
const NOTIFY_MS = 5;
/** Delay before gateways look for the entries of commits of events, in ms. Nobody waits for them: a request syncs by itself. */
const SPREAD_MS = 20;

const APPEND: Prepared = {
  name: "append change",
  text: `WITH ${WRITER}, added AS (${insertChange("$2", "$3")}) SELECT count(*) FROM writer`,
};
const FILL = `
  WITH ${WRITER} INSERT INTO changes (number) SELECT generate_series($2::bigint, $3) FROM writer ON CONFLICT DO NOTHING`;
/** Begins with the last row that was applied, to notice a database that has lost it. Returns no row if the gateway is gone. */
export const READ_CHANGES: Prepared = {
  name: "read changes",
  text: `
    SELECT number, gateway, serial, body, bytes FROM gateways LEFT JOIN LATERAL (
      SELECT *, sum(coalesce(octet_length(body), 0)) OVER (ORDER BY number) AS bytes FROM (
        SELECT number, gateway, serial, CASE WHEN number > $2 THEN body END AS body FROM changes WHERE number >= $2 ORDER BY number LIMIT ${PAGE_ROWS}
      ) AS next
    ) AS page ON bytes - coalesce(octet_length(body), 0) < ${PAGE_BYTES} WHERE id = $1 AND NOT gone ORDER BY number`,
};

interface Row extends StoredChange {
  readonly serial: number | null;
  /** Size of the bodies of its page up to this one. */
  readonly bytes: number;
}

interface Waiter {
  readonly entry: Entry;
  readonly resolve: (outcome: never) => void;
  readonly reject: (error: unknown) => void;
}

/** The log of changes: appends entries, and applies those of all gateways in their order. */
export class ChangeLog {
  readonly #options: ChangeLogOptions;
  readonly #reading = new CoalescedTask(() => this.#catchUp());
  readonly #sending = new CoalescedTask(() => this.#send());
  readonly #notifying = new CoalescedTask(() => this.#notify());
  readonly #applying = new SerialQueue();
  /** Entries that wait for the next append. */
  #unsent: Waiter[] = [];
  /** Entries that are not applied yet, by the serial of their row. */
  readonly #sent = new Map<number, readonly Waiter[]>();
  /** The position at which each running append began. Its row must stay, so that a repetition finds it. */
  readonly #pinned = new Map<number, number>();
  #last: Row | null = null;
  #position = 0;
  #serial = 0;
  #isFollowing = false;
  #spreading: NodeJS.Timeout | undefined;

  constructor(options: ChangeLogOptions) {
    this.#options = options;
    options.fence.onClose(() => this.close());
  }

  /** Number of the last row that was applied. */
  get position(): number {
    return this.#position;
  }

  /** Number of the first row that this gateway still needs. */
  get neededPosition(): number {
    return Math.min(this.#position, ...this.#pinned.values());
  }

  /** Applies the rows after a snapshot, and new ones from now on. */
  async follow(snapshot: number): Promise<void> {
    const { id, database } = this.#options;
    this.#position = snapshot;
    this.#isFollowing = true;
    database.listen(CHANNEL, (sender) => {
      if (sender !== id) this.poll();
    });
    await this.sync();
  }

  /** See `Gateways.sync`. @throws StorageError `away` */
  sync(): Promise<void> {
    return this.#reading.run();
  }

  /** Looks for new rows in the background. */
  poll(): void {
    // The database reports that it is away, and the next heartbeat polls again.
    if (this.#isFollowing) this.sync().catch(() => undefined);
  }

  /** Appends an entry, and returns its outcome once this gateway has applied it. Waits for as long as PostgreSQL is away. */
  append<Outcome>(entry: Entry): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      if (!this.#isFollowing) return reject(leftCluster());
      this.#unsent.push({ entry, resolve, reject });
      if (this.#unsent.length === 1) setImmediate(() => void this.#sending.run());
    });
  }

  /**
   * Appends entries by a statement that also writes something else. Resolves when they are committed, which may be before they are
   * applied.
   *
   * @throws StorageError `away` if this gateway is gone
   */
  async appendWith(entries: readonly Entry[], write: Write): Promise<void> {
    await this.#commit(++this.#serial, entries, write);
    if (entries.length > 0) this.#spreading ??= setTimeout(() => this.#spread(), SPREAD_MS).unref();
  }

  /** Runs a function while no row is applied. */
  paused<T>(run: () => Promise<T>): Promise<T> {
    return this.#applying.run("", run);
  }

  /** Rejects everything that waits. */
  close(): void {
    this.#isFollowing = false;
    for (const { reject } of [...this.#unsent.splice(0), ...[...this.#sent.values()].flat()]) reject(leftCluster());
    this.#sent.clear();
  }

  async #send(): Promise<void> {
    if (this.#unsent.some(isTransaction)) {
      await this.#options.checkRoom().catch((error: unknown) => {
        for (const { reject } of this.#unsent.filter(isTransaction)) reject(error);
        this.#unsent = this.#unsent.filter((waiter) => !isTransaction(waiter));
      });
    }
    const waiters = this.#unsent;
    if (waiters.length === 0) return;
    this.#unsent = [];
    const serial = ++this.#serial;
    this.#sent.set(serial, waiters);
    const entries = waiters.map(({ entry }) => entry);
    try {
      await this.#commit(serial, entries, (query, _, body) => query(APPEND, [this.#options.id, serial, body]));
      this.#spread();
    } catch (error) {
      this.#sent.delete(serial);
      for (const { reject } of waiters) reject(error);
    }
  }

  async #commit(serial: number, entries: readonly Entry[], write: Write): Promise<void> {
    const { database, fence } = this.#options;
    const body = bodyOf(entries);
    const attempt = async (query: Query, isRepeated: boolean): Promise<{ count: number }[]> => {
      try {
        return await write(query, serial, body, isRepeated);
      } catch (error) {
        // A reader has taken the number for a gap.
        if (violates(error, "changes_pkey")) return attempt(query, isRepeated);
        throw error;
      }
    };
    this.#pinned.set(serial, this.#position);
    const [writer] = await database.persist(attempt).finally(() => this.#pinned.delete(serial));
    if (writer?.count !== 1) {
      fence.close();
      throw leftCluster();
    }
  }

  /** Makes this gateway and the others look for new rows. */
  #spread(): void {
    clearTimeout(this.#spreading);
    this.#spreading = undefined;
    this.poll();
    void this.#notifying.run();
  }

  async #notify(): Promise<void> {
    const { id, database } = this.#options;
    // Others also poll with each heartbeat.
    await database.once({ name: "notify", text: "SELECT pg_notify($1, $2)" }, [CHANNEL, id]).catch(() => undefined);
    await new Promise((resolve) => setTimeout(resolve, NOTIFY_MS));
  }

  async #catchUp(): Promise<void> {
    const { id, database } = this.#options;
    /** The last row that was committed at the first read. Later ones need not be waited for. */
    let target = Number.POSITIVE_INFINITY;
    while (this.#position < target) {
      const page = await database.persist((query) => query<Row>(READ_CHANGES, [id, this.#position]), SYNC_MS);
      const rows = this.#newRows(page);
      const isFull = page.length === PAGE_ROWS || (page.at(-1)?.bytes ?? 0) >= PAGE_BYTES;
      if (!isFull) target = Math.min(target, rows.at(-1)?.number ?? this.#position);
      const gap = rows.findIndex(({ number }, index) => number !== this.#position + index + 1);
      const ready = gap === -1 ? rows : rows.slice(0, gap);
      if (ready.length > 0) await this.paused(() => this.#apply(ready));
      const next = rows[gap];
      if (next === undefined || this.#position >= target) continue;
      await database.persist((query) => query(FILL, [id, this.#position + 1, next.number - 1]), SYNC_MS);
    }
  }

  /** Returns the rows of a page that follow the position. */
  #newRows(page: readonly Row[]): Row[] {
    const { fence } = this.#options;
    const [first] = page;
    const last = this.#last ?? first;
    const isKnown = first?.number === this.#position && first.gateway === last?.gateway && first.serial === last.serial;
    if (first === undefined) fence.close();
    else if (this.#position > 0 && !isKnown) fence.close("the database has lost changes that this gateway has applied");
    if (fence.isClosed) throw leftCluster();
    return page.filter(({ number }) => number > this.#position);
  }

  async #apply(rows: readonly Row[]): Promise<void> {
    const { id, fence, apply } = this.#options;
    if (!this.#isFollowing) throw leftCluster();
    const entries = rows.map(entriesOf);
    const outcomes = await apply(entries.flat()).catch((error: unknown) => {
      if (this.#isFollowing) fence.close("the local copies cannot be written", error);
      throw leftCluster();
    });
    // A listener may have closed it. Requests that wait for these rows must not continue then.
    if (fence.isClosed) throw leftCluster();
    let first = 0;
    for (const [index, row] of rows.entries()) {
      const end = first + (entries[index]?.length ?? 0);
      if (row.gateway === id) this.#settle(row.serial ?? 0, outcomes.slice(first, end));
      first = end;
      this.#last = { ...row, body: null };
      this.#position = row.number;
    }
  }

  #settle(serial: number, outcomes: readonly unknown[]): void {
    const waiters = this.#sent.get(serial);
    for (const [index, outcome] of outcomes.entries()) {
      const waiter = waiters?.[index];
      if (outcome instanceof Error) (waiter?.reject ?? this.#options.onRejected)(outcome);
      else waiter?.resolve(outcome as never);
    }
    this.#sent.delete(serial);
  }
}

function isTransaction({ entry }: Waiter): boolean {
  return entry.kind === "change" || entry.kind === "read";
}
