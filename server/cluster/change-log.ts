import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import type { ModuleContext } from "../core/modules/module.ts";
import type { ChangeNotification } from "../core/storage/change-notifications.ts";
import type { Gateways, Peer } from "../core/util/gateways.ts";
import { CoalescedTask, SerialQueue } from "../core/util/queues.ts";
import { type Database, leftCluster, type Prepared } from "./database/database.ts";
import { WRITER } from "./database/tables/core.ts";
import type { Fence } from "./fence.ts";
import type { PeerCalls } from "./peers/peer-calls.ts";

/*
 * Appends take their numbers from a sequence and no lock, so gateways commit at the same time. A reader that finds a number missing
 * inserts an empty row for it. That waits for a transaction that has the number, or fills the gap that a failed one has left.
 */

const CHANGED_CALL = "changed";
/** Time limit of a call, in ms. */
const CHANGED_CALL_MS = 5000;

export interface ChangeLogOptions extends Pick<ModuleContext, "logger"> {
  readonly id: string;
  readonly database: Database;
  readonly fence: Fence;
  /** Replaces notifications while this gateway receives none, as behind a pooler: the others are unlikely to receive them either. */
  readonly notifyPeers: () => void;
}

/** Applies an entry. Later entries and requests wait for its promise, so it must neither sync nor commit. */
export type Follower = (entry: ChangeEntry, gateway: string) => Promise<void> | void;

const CHANNEL = "diminuendo_changes";
/** A page ends with the row at which it reaches either limit, so that it fits into memory and into the time limit of a statement. */
const PAGE_ROWS = 500;
const PAGE_BYTES = 4 * 1024 * 1024;
/** Time for which `sync` waits for PostgreSQL, in ms. */
const SYNC_MS = 30_000;
/** Minimum time between two notifications of this gateway, in ms. Each locks the whole server while it commits. */
const NOTIFY_MS = 5;
/** Delay before gateways look for the entries of commits of events, in ms. Nobody waits for them: a request syncs by itself. */
const SPREAD_MS = 250;

/** Finds a row before which no transaction is open: one that a gateway has applied. */
const START = "SELECT greatest((SELECT max(position) FROM beats), (SELECT min(number) FROM changes)) AS number";
const FILL = `
  WITH ${WRITER} INSERT INTO changes (number) SELECT generate_series($2::bigint, $3) FROM writer ON CONFLICT DO NOTHING`;
/** Keeps the row at the position of the slowest gateway, by which that notices a database that has lost rows. */
const TRIM = `
  WITH needed AS (SELECT min(position) AS number FROM beats),
  trimmed AS (DELETE FROM changes WHERE number < (SELECT number FROM needed)),
  forgotten AS (DELETE FROM commits WHERE gateway NOT IN (SELECT gateway FROM beats))
  SELECT number FROM needed`;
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
  /** Size of the bodies of its page up to this one. */
  readonly bytes: number;
}

/** The log of changes: applies the entries of all gateways in their order. */
export class ChangeLog {
  readonly #options: ChangeLogOptions;
  readonly #reading = new CoalescedTask(() => this.#catchUp());
  readonly #notifying = new CoalescedTask(() => this.#notify());
  readonly #applying = new SerialQueue();
  readonly #followers: Follower[] = [];
  readonly #topics = new Map<string, ((data: never, from: string) => void)[]>();
  /** Callers that wait until a row is applied, by its number. */
  readonly #waiting = new Map<number, PromiseWithResolvers<void>>();
  /** The read that all requests of this event-loop tick share. */
  #nextRead: Promise<void> | null = null;
  #last: StoredChange | null = null;
  #position = 0;
  #lastOwn = 0;
  #neededPosition = 0;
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

  /** Number of the first row that this gateway still needs: a running read may begin before the position. */
  get neededPosition(): number {
    return this.#neededPosition;
  }

  /** Applies new rows from now on. What is read from the tables afterwards includes all earlier ones. */
  async start(): Promise<void> {
    const { id, database } = this.#options;
    const [first] = await database.persist((query) => query<{ number: number }>(START), SYNC_MS);
    this.#position = first?.number ?? 0;
    this.#isFollowing = true;
    database.listen(CHANNEL, (sender) => {
      if (sender !== id) this.poll();
    });
    await this.sync();
  }

  /** Adds a follower of all entries. The gateway leaves if its promise is rejected, because callers could keep rights that they have lost. */
  follow(follower: Follower): void {
    this.#followers.push(follower);
  }

  /** See `Gateways.subscribe`. */
  subscribe(topic: string, listener: (data: never, from: string) => void): void {
    this.#topics.set(topic, [...(this.#topics.get(topic) ?? []), listener]);
  }

  /** See `Gateways.sync`. @throws StorageError `away` */
  sync(): Promise<void> {
    this.#nextRead ??= setImmediate().then(() => {
      this.#nextRead = null;
      return this.#reading.run();
    });
    return this.#nextRead;
  }

  /** Looks for new rows in the background. */
  poll(): void {
    // The database reports that it is unreachable, and the next heartbeat polls again.
    if (this.#isFollowing) this.sync().catch(() => undefined);
  }

  /** Makes all gateways apply a row that this one has committed. Resolves when this one has. */
  async spread(row: StoredChange): Promise<void> {
    await this.#applyOwn(row);
    this.#spreadNow();
    if (this.#position >= row.number) return;
    if (!this.#isFollowing) throw leftCluster();
    const applied = Promise.withResolvers<void>();
    this.#waiting.set(row.number, applied);
    await applied.promise;
  }

  /** Like `spread`, together with the following rows. */
  spreadSoon(row: StoredChange): void {
    // It only fails if the gateway has left.
    this.#applyOwn(row).catch(() => undefined);
    this.#spreading ??= setTimeout(() => this.#spreadNow(), SPREAD_MS).unref();
  }

  /** Runs a function while no row is applied. */
  paused<T>(run: () => Promise<T>): Promise<T> {
    return this.#applying.run("", run);
  }

  /** Removes the rows that all gateways have applied, and the last commits of those that are gone. Returns the first number that is left. */
  async trim(): Promise<number> {
    const [row] = await this.#options.database.query<{ number: number | null }>(TRIM);
    return row?.number ?? 0;
  }

  /** Rejects everything that waits. */
  close(): void {
    this.#isFollowing = false;
    clearTimeout(this.#spreading);
    for (const { reject } of this.#waiting.values()) reject(leftCluster());
    this.#waiting.clear();
  }

  /** Saves a read, unless other gateways have added rows before. */
  #applyOwn(row: StoredChange): Promise<void> {
    this.#lastOwn = Math.max(this.#lastOwn, row.number);
    return this.paused(() => this.#apply([row]));
  }

  #spreadNow(): void {
    clearTimeout(this.#spreading);
    this.#spreading = undefined;
    if (this.#position < this.#lastOwn) this.poll();
    void this.#notifying.run();
  }

  async #notify(): Promise<void> {
    const { id, database } = this.#options;
    // Others also poll with each heartbeat.
    if (!database.isListening) this.#options.notifyPeers();
    else await database.notify(CHANNEL, id).catch(() => undefined);
    await sleep(NOTIFY_MS);
  }

  async #catchUp(): Promise<void> {
    const { id, database } = this.#options;
    /** The last row that was committed at the first read. Later ones need not be waited for. */
    let target = Number.POSITIVE_INFINITY;
    while (this.#position < target) {
      const page = await this.#readPage();
      const isFull = page.length === PAGE_ROWS || (page.at(-1)?.bytes ?? 0) >= PAGE_BYTES;
      if (!isFull) target = Math.min(target, page.at(-1)?.number ?? 0);
      if (page.length > 1) await this.paused(() => this.#apply(page));
      const afterGap = page.find(({ number }) => number > this.#position);
      if (afterGap === undefined || this.#position >= target) continue;
      await database.persist((query) => query(FILL, [id, this.#position + 1, afterGap.number - 1]), SYNC_MS);
    }
    this.#neededPosition = this.#position;
  }

  async #readPage(): Promise<Row[]> {
    const { id, database, fence } = this.#options;
    const [position, last] = [this.#position, this.#last];
    const page = await database.persist((query) => query<Row>(READ_CHANGES, [id, position]), SYNC_MS);
    const [first] = page;
    if (first === undefined) fence.close();
    else if (first.number !== position || (last !== null && (first.gateway !== last.gateway || first.serial !== last.serial))) {
      fence.close("the database has lost changes that this gateway has applied");
    }
    if (fence.isClosed) throw leftCluster();
    return page;
  }

  /** Applies those of some rows that follow the position without a gap. */
  async #apply(rows: readonly StoredChange[]): Promise<void> {
    for (const row of rows) {
      if (!this.#isFollowing) break;
      if (row.number !== this.#position + 1) continue;
      try {
        for (const entry of JSON.parse(row.body ?? "[]") as ChangeEntry[]) await this.#applyEntry(entry, row.gateway ?? "");
      } catch (error) {
        this.#options.fence.close("a change of the cluster could not be applied", error);
      }
      this.#last = { ...row, body: null };
      this.#position = row.number;
      this.#waiting.get(row.number)?.resolve();
      this.#waiting.delete(row.number);
    }
    // Requests that wait for these rows must not continue.
    if (!this.#isFollowing) throw leftCluster();
  }

  async #applyEntry(entry: ChangeEntry, gateway: string): Promise<void> {
    if (entry.kind !== "news") for (const follower of this.#followers) await this.#logging(() => follower(entry, gateway));
    else if (gateway !== this.#options.id) {
      for (const listener of this.#topics.get(entry.topic) ?? []) this.#logging(() => listener(entry.data as never, gateway));
    }
  }

  /** Calls a listener, whose exception must not stop the log. */
  #logging<T>(call: () => T): T | undefined {
    try {
      return call();
    } catch (error) {
      this.#options.logger.error({ error }, "handling a change of the cluster failed");
      return undefined;
    }
  }
}

/** An entry of the table `changes`. A gateway ignores kinds that it does not know. */
export type ChangeEntry =
  /** Committed with the transaction that carries them. The tenant is empty for the platform. */
  | { kind: "notifications"; tenantId: string; notifications: readonly ChangeNotification[] }
  | { kind: "news"; topic: string; data: unknown }
  /** A key file, or a folder of them, has changed. */
  | { kind: "keys"; path: string }
  /** A tenant has got its registry, or has lost it by a purge. */
  | { kind: "created" | "dropped"; tenantId: string };

/** A row of the table `changes`. Only the number is set if its transaction did not commit. */
export interface StoredChange {
  readonly number: number;
  readonly gateway: string | null;
  readonly serial: number | null;
  /** Entries, as JSON. */
  readonly body: string | null;
}

/** Returns a function that makes the other gateways read new changes, without `NOTIFY`. One that hangs delays no other. */
export function peerNotifier(gateways: Gateways, peers: PeerCalls): () => void {
  const calls = new Map<string, CoalescedTask>();
  // A gateway applies all changes before it answers any call, and also with each heartbeat.
  const call = async (peer: Peer) => void (await peers.callWithin(peer, CHANGED_CALL, null, CHANGED_CALL_MS).catch(() => undefined));
  peers.serve(CHANGED_CALL, () => null);
  gateways.onGone((id) => calls.delete(id));
  return () => {
    for (const peer of gateways.others) {
      const task = calls.get(peer.id) ?? new CoalescedTask(() => call(peer));
      calls.set(peer.id, task);
      void task.run();
    }
  };
}
