import type { StoredEntry } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";

/** A part of the gateway that follows the journals of all tenants. */
export interface ReaderDefinition {
  /** Identifies the reader in the table `journal_readers`. */
  readonly name: string;
  /**
   * Returns statements for the registry of the tenant that follow from entries, for example those of `addJob`. They are committed together
   * with the position of the reader, so that each entry has its effect once. If it fails, it is called again with the same entries.
   *
   * @param entries consecutive entries in their order, at most 200
   */
  read(tenantId: string, entries: readonly StoredEntry[]): Promise<readonly Statement[]> | readonly Statement[];
}

export interface JournalReadersOptions {
  readonly storage: Pick<Storage, "transact" | "query" | "onEntries">;
  /** Logs a failure that is not reported to a client. */
  readonly warn: (tenantId: string, sessionId: string, message: string, error: unknown) => void;
  /** Whether the journal of a tenant may be read. True by default. */
  readonly isActive?: (tenantId: string) => boolean;
  /** Delay before a reader that failed is called again, in ms. It doubles with each failure. */
  readonly retryMs?: number;
}

/** The progress of a reader in the journal of a tenant. */
interface Reading {
  isRunning: boolean;
  /** Whether there are entries that it may not have seen. */
  hasNews: boolean;
  failures: number;
  timer: NodeJS.Timeout | undefined;
}

/** Maximum number of entries that a reader gets at a time. */
const BATCH = 200;
const RETRY_MS = 1000;
const LONGEST_RETRY_MS = 60_000;

/** `read_until` is the position of the reader. */
const UNREAD = `
  SELECT journal.*, read_until FROM (SELECT coalesce((SELECT sequence FROM journal_readers WHERE name = ?), 0) AS read_until)
  JOIN journal ON sequence > read_until ORDER BY sequence LIMIT ${BATCH}`;
const MOVE = `
  INSERT INTO journal_readers (name, sequence) VALUES (?, ?)
  ON CONFLICT DO UPDATE SET sequence = excluded.sequence WHERE sequence = ?`;

/** Calls the readers of journals whenever there are new entries. */
export class JournalReaders {
  readonly #options: JournalReadersOptions;
  readonly #definitions: ReaderDefinition[] = [];
  readonly #readings = new Map<string, Reading>();
  /** Readers that are running, with their tenant. */
  readonly #running = new Map<Promise<void>, string>();
  readonly #forget: () => void;
  #isClosing = false;

  constructor(options: JournalReadersOptions) {
    this.#options = options;
    this.#forget = options.storage.onEntries((tenantId) => this.openTenant(tenantId));
  }

  /** Names of all readers. */
  get names(): readonly string[] {
    return this.#definitions.map(({ name }) => name);
  }

  /** Adds a reader. In the journal of a tenant that it has not read yet, it begins with the first entry. */
  defineReader(definition: ReaderDefinition): void {
    this.#definitions.push(definition);
  }

  /** Lets the readers continue where they stopped in the journal of a tenant. */
  openTenant(tenantId: string): void {
    for (const definition of this.#definitions) this.#wake(tenantId, definition);
  }

  /** Waits for the readers of a tenant that is no longer active. They continue after `openTenant`. */
  async stopTenant(tenantId: string): Promise<void> {
    await Promise.all([...this.#running].flatMap(([running, owner]) => (owner === tenantId ? [running] : [])));
  }

  /** Waits for the readers that are running, and calls none anymore. */
  async close(): Promise<void> {
    this.#isClosing = true;
    this.#forget();
    for (const { timer } of this.#readings.values()) clearTimeout(timer);
    await Promise.all(this.#running.keys());
  }

  #wake(tenantId: string, definition: ReaderDefinition): void {
    const key = `${definition.name} ${tenantId}`;
    let reading = this.#readings.get(key);
    if (reading === undefined) {
      reading = { isRunning: false, hasNews: false, failures: 0, timer: undefined };
      this.#readings.set(key, reading);
    }
    reading.hasNews = true;
    // After a failure, its timer decides.
    if (reading.isRunning || reading.timer !== undefined || this.#isClosing) return;
    const running = this.#follow(tenantId, definition, reading).finally(() => this.#running.delete(running));
    this.#running.set(running, tenantId);
  }

  /** Calls a reader until it has seen all entries. */
  async #follow(tenantId: string, definition: ReaderDefinition, reading: Reading): Promise<void> {
    reading.isRunning = true;
    try {
      while (reading.hasNews && !this.#isClosing && (this.#options.isActive?.(tenantId) ?? true)) {
        reading.hasNews = false;
        const count = await this.#readNext(tenantId, definition);
        if (count === BATCH) reading.hasNews = true;
        reading.failures = 0;
      }
    } catch (error) {
      if (this.#isClosing) return;
      this.#options.warn(tenantId, "", `reading the journal for ${definition.name} failed`, error);
      const wait = Math.min((this.#options.retryMs ?? RETRY_MS) * 2 ** reading.failures++, LONGEST_RETRY_MS);
      reading.timer = setTimeout(() => {
        reading.timer = undefined;
        this.#wake(tenantId, definition);
      }, wait).unref();
    } finally {
      reading.isRunning = false;
    }
  }

  /** Passes the next entries to a reader. Returns their number. */
  async #readNext(tenantId: string, { name, read }: ReaderDefinition): Promise<number> {
    const { storage } = this.#options;
    const registry = { kind: "registry", tenantId } as const;
    const entries = await storage.query<StoredEntry & { read_until: number }>(registry, UNREAD, [name]);
    const last = entries.at(-1);
    if (last === undefined) return 0;
    const statements = await read(tenantId, entries);
    await storage.transact(registry, [{ sql: MOVE, params: [name, last.sequence, last.read_until], expectChanges: 1 }, ...statements]);
    return entries.length;
  }
}
