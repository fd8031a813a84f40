import { Backoff } from "../../../packages/async/backoff.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../observability/logger.ts";
import type { ChangeNotification } from "../storage/change-notifications.ts";
import type { StoredEntry } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import { ALONE, type Gateways } from "../util/gateways.ts";
import { SerialQueue } from "../util/queues.ts";
import { ReadingSchedule } from "./reading-schedule.ts";
import { isRoutine } from "./routine-entries.ts";

declare module "../storage/change-notifications.ts" {
  interface ChangeNotifications {
    /** A reader has handled the entries with sequence numbers above `after`, up to and including `until`. Some concern clients. */
    "journal.read": { reader: string; after: number; until: number };
  }
}

/** A part of the gateway that follows the journals of all tenants. */
export interface ReaderDefinition {
  /** Identifies the reader in the table `journal_readers`. */
  readonly name: string;
  /**
   * Returns statements for the registry of the tenant that follow from entries, for example those of `addJob`. They are committed together
   * with the position of the reader, so that each entry has its effect once. If it fails, it is called again with the same entries. After
   * a crash, it may also get routine entries again for which it has returned nothing.
   *
   * @param entries consecutive entries in their order, at most 200
   */
  read(tenantId: string, entries: readonly StoredEntry[]): Promise<readonly Statement[]> | readonly Statement[];
  readonly announcer?: {
    /** Prefix of the types of the entries that concern clients. */
    readonly prefix: string;
    /** Notifies this gateway's clients of entries. In a cluster, one gateway calls `read`, and each one with clients of the tenant this. */
    announce(tenantId: string, entries: readonly StoredEntry[]): Promise<void>;
  };
}

export interface JournalReadersOptions {
  readonly storage: Pick<Storage, "transact" | "query" | "tenantsWhere" | "onEntries" | "onNotification">;
  /** `ALONE` by default. */
  readonly gateways?: Gateways;
  /** Whether clients of a tenant are connected to this gateway. True by default. */
  readonly hasClients?: (tenantId: string) => boolean;
  /** Logs a failure that is not reported to a client. */
  readonly logger: Logger;
  /** Whether the journal of a tenant may be read. True by default. */
  readonly isActive?: (tenantId: string) => boolean;
  /** Delay before a reader that failed is called again, in ms. It doubles with each failure. */
  readonly retryMs?: number;
}

/** The progress of a reader in the journal of a tenant. */
interface Reading {
  isRunning: boolean;
  /** Whether there are entries that it may not have seen. */
  hasUnread: boolean;
  readonly backoff: Backoff;
  timer: NodeJS.Timeout | undefined;
  /** The last entry that it has read. Undefined if only the registry knows it, as always in a cluster. */
  position?: number | undefined;
}

/** Entries without an effect that a reader has passed: those above its stored position `after`, up to and including `until`. */
interface UnstoredMove {
  readonly tenantId: string;
  readonly name: string;
  readonly after: number;
  readonly until: number;
}

/** The entries that follow the position `after`. */
interface UnreadEntries {
  readonly after: number;
  readonly entries: readonly StoredEntry[];
}

/** Queries of readers that are woken together, by position. */
type SharedQueries = Map<number, Promise<StoredEntry[]>>;

/** Maximum number of entries that a reader gets at a time. */
const BATCH = 200;
/** Delays before a reader that failed is called again. */
const BACKOFF = { firstMs: 1000, maxMs: 60_000 };
/** Maximum delay before an `UnstoredMove` is stored, in ms. A commit for each would cost more than the turn that it follows. */
const STORE_MS = 1000;

const POSITION = "(SELECT coalesce(max(sequence), 0) FROM journal_readers WHERE name = ?)";
/** `read_until` is the position of the reader. In a join with it, SQLite would read the journal from its start. */
const UNREAD = `SELECT *, ${POSITION} AS read_until FROM journal WHERE sequence > ${POSITION} ORDER BY sequence LIMIT ${BATCH}`;
const FOLLOWING = `SELECT * FROM journal WHERE sequence > ? ORDER BY sequence LIMIT ${BATCH}`;
/** Finds a row if a reader has not reached the last entry. */
const BEHIND = `SELECT 1 WHERE (SELECT max(sequence) FROM journal) > ${POSITION}`;
const MOVE = `
  INSERT INTO journal_readers (name, sequence) VALUES (?, ?)
  ON CONFLICT (name) DO UPDATE SET sequence = excluded.sequence WHERE journal_readers.sequence = ?`;
const READ = "SELECT * FROM journal WHERE sequence > ? AND sequence <= ? ORDER BY sequence";

/** Returns the statement that advances a reader. It fails unless the reader is at `after`. */
function moveReader(reader: string, after: number, until: number, isAnnounced: boolean): Statement {
  const move = { sql: MOVE, params: [reader, until, after], expectChanges: 1 };
  return isAnnounced ? { ...move, notification: { type: "journal.read", reader, after, until } } : move;
}

/** Returns the statement that stores the position of a reader that follows the journal by itself. */
export function setReaderPosition(reader: string, sequence: number): Statement {
  const sql = "INSERT INTO journal_readers (name, sequence) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET sequence = excluded.sequence";
  return { sql, params: [reader, sequence] };
}

/** Calls the readers of journals whenever there are new entries. In a cluster, `ReadingSchedule` decides when and where. */
export class JournalReaders {
  readonly #options: JournalReadersOptions;
  readonly #definitions: ReaderDefinition[] = [];
  readonly #readings = new Map<string, Reading>();
  /** Readers that are running, with their tenant. */
  readonly #running = new Map<Promise<void>, string>();
  readonly #gateways: Gateways;
  /** Null if the gateway is alone. */
  readonly #schedule: ReadingSchedule | null = null;
  readonly #announcements = new SerialQueue();
  readonly #forget: (() => void)[];
  readonly #unstored = new Map<Reading, UnstoredMove>();
  #storeTimer: NodeJS.Timeout | undefined;
  #isClosing = false;

  constructor(options: JournalReadersOptions) {
    this.#options = options;
    const { storage, gateways = ALONE } = options;
    this.#gateways = gateways;
    if (!gateways.isCluster) {
      this.#forget = [storage.onEntries((tenantId) => this.#wakeAll(tenantId))];
      return;
    }
    const schedule = new ReadingSchedule(gateways, (tenantId) => this.#wakeAll(tenantId));
    this.#schedule = schedule;
    this.#forget = [
      storage.onNotification("journal.entry_added", ({ entryType }, source) => schedule.added(entryType, source)),
      storage.onNotification("journal.read", (read, { tenantId }) => this.#announce(tenantId, read)),
      () => schedule.close(),
    ];
  }

  /** Adds a reader. In the journal of a tenant that it has not read yet, it begins with the first entry. */
  defineReader(definition: ReaderDefinition): void {
    this.#definitions.push(definition);
  }

  /** Lets the readers continue in all journals with unread entries. */
  async start(): Promise<void> {
    const behind = await Promise.all(this.#definitions.map(({ name }) => this.#options.storage.tenantsWhere(BEHIND, [name])));
    for (const tenantId of new Set(behind.flat())) this.openTenant(tenantId);
  }

  /** Lets the readers continue where they stopped in the journal of a tenant. */
  openTenant(tenantId: string): void {
    if (this.#schedule === null) this.#wakeAll(tenantId);
    else this.#schedule.open(tenantId);
  }

  /** Waits for the readers of a tenant that is no longer active. They continue after `openTenant`. */
  async stopTenant(tenantId: string): Promise<void> {
    await Promise.all([...this.#running].flatMap(([running, owner]) => (owner === tenantId ? [running] : [])));
    await this.#storeMoves(tenantId);
    // The registry of a stopped tenant may be replaced by an older one.
    for (const { name } of this.#definitions) {
      const reading = this.#readings.get(`${name} ${tenantId}`);
      if (reading !== undefined) reading.position = undefined;
    }
  }

  /** Waits for the readers that are running, and calls none anymore. */
  async close(): Promise<void> {
    this.#isClosing = true;
    for (const forget of this.#forget) forget();
    for (const { timer } of this.#readings.values()) clearTimeout(timer);
    await Promise.all(this.#running.keys());
    clearTimeout(this.#storeTimer);
    await this.#storeMoves();
  }

  /** Wakes the readers together, so that their queries share round trips. */
  #wakeAll(tenantId: string): void {
    const queries: SharedQueries = new Map();
    for (const definition of this.#definitions) this.#wake(tenantId, definition, queries);
  }

  /** Announces the entries that a reader on any gateway has read. */
  #announce(tenantId: string, { reader: name, after, until }: ChangeNotification<"journal.read">): void {
    const { storage, hasClients, logger } = this.#options;
    const database = { kind: "registry", tenantId } as const;
    const announce = this.#definitions.find((definition) => definition.name === name)?.announcer?.announce;
    if (announce === undefined || hasClients?.(tenantId) === false) return;
    const announcing = this.#announcements
      .run(`${name} ${tenantId}`, async () => announce(tenantId, await storage.query<StoredEntry>(database, READ, [after, until])))
      .catch((error: unknown) => logger.warn({ tenantId, reader: name, error }, "announcing the journal failed"))
      .finally(() => this.#running.delete(announcing));
    this.#running.set(announcing, tenantId);
  }

  #wake(tenantId: string, definition: ReaderDefinition, queries?: SharedQueries): void {
    const key = `${definition.name} ${tenantId}`;
    let reading = this.#readings.get(key);
    if (reading === undefined) {
      const backoff = new Backoff({ ...BACKOFF, firstMs: this.#options.retryMs ?? BACKOFF.firstMs });
      reading = { isRunning: false, hasUnread: false, backoff, timer: undefined };
      this.#readings.set(key, reading);
    }
    reading.hasUnread = true;
    // After a failure, its timer decides.
    if (reading.isRunning || reading.timer !== undefined || this.#isClosing) return;
    const running = this.#follow(tenantId, definition, reading, queries).finally(() => this.#running.delete(running));
    this.#running.set(running, tenantId);
  }

  /** Calls a reader until it has seen all entries. */
  async #follow(tenantId: string, definition: ReaderDefinition, reading: Reading, firstQueries?: SharedQueries): Promise<void> {
    reading.isRunning = true;
    let queries = firstQueries;
    try {
      while (reading.hasUnread && !this.#isClosing && (this.#options.isActive?.(tenantId) ?? true)) {
        reading.hasUnread = false;
        const count = await this.#readNext(tenantId, definition, reading, queries);
        // Their results lack the entries that were added since.
        queries = undefined;
        if (count === BATCH) reading.hasUnread = true;
        reading.backoff.reset();
      }
    } catch (error) {
      if (this.#isClosing) return;
      this.#options.logger.warn({ tenantId, reader: definition.name, error }, "reading the journal failed");
      reading.timer = setTimeout(() => {
        reading.timer = undefined;
        this.#wake(tenantId, definition);
      }, reading.backoff.next()).unref();
    } finally {
      reading.isRunning = false;
    }
  }

  /** Passes the next entries to a reader. Returns their number; `BATCH` if there may be more. */
  async #readNext(
    tenantId: string,
    { name, read, announcer }: ReaderDefinition,
    reading: Reading,
    queries?: SharedQueries,
  ): Promise<number> {
    const { storage } = this.#options;
    const registry = { kind: "registry", tenantId } as const;
    const { after, entries } = await this.#unread(tenantId, name, reading, queries);
    const last = entries.at(-1);
    if (last === undefined) return 0;
    const isAnnounced = announcer !== undefined && entries.some(({ type }) => type.startsWith(announcer.prefix));
    if (isAnnounced && !this.#gateways.isCluster) await announcer.announce(tenantId, entries);
    const statements = await read(tenantId, entries);
    const stored = this.#unstored.get(reading)?.after ?? after;
    if (!this.#gateways.isCluster) {
      reading.position = last.sequence;
      if (statements.length === 0 && entries.every(({ type }) => isRoutine(type))) {
        this.#storeLater(reading, { tenantId, name, after: stored, until: last.sequence });
        return entries.length;
      }
    }
    this.#unstored.delete(reading);
    try {
      await storage.transact(registry, [moveReader(name, stored, last.sequence, isAnnounced), ...statements]);
    } catch (error) {
      reading.position = undefined;
      if (!isConditionFailure(error)) throw error;
      const [next] = await storage.query<{ read_until: number }>(registry, UNREAD, [name, name]);
      if (next?.read_until === stored) throw error;
      // Another gateway has read them while the journal moved. It may have read fewer.
      return BATCH;
    }
    return entries.length;
  }

  async #unread(tenantId: string, name: string, { position }: Reading, queries?: SharedQueries): Promise<UnreadEntries> {
    const { storage } = this.#options;
    const registry = { kind: "registry", tenantId } as const;
    if (position === undefined) {
      const entries = await storage.query<StoredEntry & { read_until: number }>(registry, UNREAD, [name, name]);
      return { after: entries[0]?.read_until ?? 0, entries };
    }
    const query = queries?.get(position) ?? storage.query<StoredEntry>(registry, FOLLOWING, [position]);
    queries?.set(position, query);
    return { after: position, entries: await query };
  }

  #storeLater(reading: Reading, move: UnstoredMove): void {
    this.#unstored.set(reading, move);
    this.#storeTimer ??= setTimeout(() => {
      this.#storeTimer = undefined;
      void this.#storeMoves();
    }, STORE_MS).unref();
  }

  /** Stores the positions of the readers of one tenant, or of all. After a failure, a reader continues at its stored position. */
  async #storeMoves(onlyTenantId?: string): Promise<void> {
    const { storage, logger } = this.#options;
    const storing = [...this.#unstored].map(async ([reading, { tenantId, name, after, until }]) => {
      if (onlyTenantId !== undefined && tenantId !== onlyTenantId) return;
      this.#unstored.delete(reading);
      await storage.transact({ kind: "registry", tenantId }, [moveReader(name, after, until, false)]).catch((error: unknown) => {
        reading.position = undefined;
        this.#unstored.delete(reading);
        logger.warn({ tenantId, reader: name, error }, "storing the position in the journal failed");
      });
    });
    await Promise.all(storing);
  }
}
