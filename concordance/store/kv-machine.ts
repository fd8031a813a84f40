import { createHash } from "node:crypto";
import { type Conflict, evaluateBatch, type LastChange, type OperationResult } from "./batch.ts";
import type { Change } from "./change.ts";
import { ChangeLog, type ChangeLogBounds, type ChangesPage, type ChangesQuery } from "./change-log.ts";
import type { Command } from "./command.ts";
import { ExpiryIndex } from "./expiry-index.ts";
import { byCodeUnits, type KeyRange, NamespaceEntries } from "./namespace-entries.ts";
import type { RecordCursor } from "./packed-records.ts";
import { type RecordId, RecordStore } from "./record-store.ts";
import { sortedTree } from "./sorted-tree.ts";

const DIGEST_CHUNK_LENGTH = 65_536;

/** Maximum number of remembered strings. With more distinct strings than this, sharing is not worth the memory. */
const MAX_POOLED_STRINGS = 10_000;

/** Result of a command. */
export interface Applied {
  /** If set, no operation took effect. Entries that expired stay expired. */
  readonly conflict: Conflict | null;
  /** One result per operation. Empty on a conflict. */
  readonly results: readonly OperationResult[];
  /** Revision of the batch, or the current revision of the store if the batch changed nothing. */
  readonly revision: number;
  /** Changes in order: first expired entries, then the operations. */
  readonly changes: readonly Change[];
}

export interface MachineOptions {
  readonly bounds: ChangeLogBounds;
  /**
   * Called with each change that the machine no longer holds: it is not the last one of its key, and the change log has dropped
   * it.
   */
  readonly onDropped?: (change: ChangePosition) => void;
}

/** Identifies a change. */
export type ChangePosition = Pick<Change, "revision" | "position">;

export type ChangesResponse = ({ readonly kind: "changes" } & ChangesPage) | { readonly kind: "compacted"; readonly compactedTo: number };

export interface ListQuery extends KeyRange {
  /** At least 1. */
  readonly limit: number;
}

export interface NamespacesQuery {
  /** Only this namespace and those below it. All by default. */
  readonly root?: string | undefined;
  /** Only namespaces after this one. */
  readonly after?: string | undefined;
  /** At least 1. */
  readonly limit: number;
}

/** A namespace, with the expiry time of an entry that it has. */
type ListedNamespace = Pick<Change, "namespace" | "expiresAt">;

const EXPIRED_BY = "concordance";
const NONE: readonly never[] = [];

/**
 * The key-value state machine. Uses neither a clock nor randomness: equal commands in equal order produce equal state. Never
 * modifies objects that it has returned.
 */
export class KvMachine {
  #revision: number;
  #clock: number;
  #compactedTo: number;
  /** Every change that is the last one of its key, or in the change log, or both. */
  readonly #records = new RecordStore();
  readonly #namespaces = new Map<string, NamespaceEntries>();
  /** Names of the namespaces that have entries. */
  readonly #occupied = sortedTree(byCodeUnits);
  readonly #expiry = new ExpiryIndex();
  readonly #log: ChangeLog;
  readonly #strings = new StringPool();
  readonly #onDropped: (change: ChangePosition) => void;

  constructor({ bounds, onDropped = () => {} }: MachineOptions, meta: MachineMeta = { revision: 0, clock: 0, compactedTo: 0 }) {
    this.#revision = meta.revision;
    this.#clock = meta.clock;
    this.#compactedTo = meta.compactedTo;
    this.#onDropped = onDropped;
    this.#log = new ChangeLog(bounds, this.#records, (change) => {
      if (this.#records.isReplaced(change)) this.#drop(change);
    });
  }

  /** Restores a machine from its `records()` and metadata. */
  static of(records: Iterable<Change>, meta: MachineMeta, options: MachineOptions): KvMachine {
    const machine = new KvMachine(options, meta);
    for (const record of records) machine.restore(record);
    machine.restored();
    return machine;
  }

  /** Restores one record. Call it for all records in order, then `restored`, before anything else. */
  restore(record: Change): void {
    this.#restored(this.#records.add(record), record);
  }

  /** Like `restore`, for the current record of a cursor. */
  restorePacked(record: RecordCursor): void {
    const id = this.#records.addPacked(record);
    this.#restored(id, { namespace: this.#records.namespaceOf(id), key: record.key, expiresAt: this.#records.expiresAtOf(id) });
  }

  /** Completes a restore after the last record. */
  restored(): void {
    for (const entries of this.#namespaces.values()) {
      entries.loaded();
      if (entries.hasEntries) this.#occupied.set(entries.name, undefined);
    }
  }

  get revision(): number {
    return this.#revision;
  }

  get clock(): number {
    return this.#clock;
  }

  get compactedTo(): number {
    return this.#compactedTo;
  }

  /**
   * Applies a committed command. First advances the clock and expires entries, then applies the operations. An operation that
   * sets an entry with a past expiry time still creates it: the entry expires with the next command.
   */
  apply({ at, actor, operations }: Command): Applied {
    this.#clock = Math.max(this.#clock, at);
    const expired = this.#expire();
    const origin = {
      revision: this.#revision + 1,
      updatedBy: this.#strings.intern(actor),
      updatedAt: this.#clock,
      intern: (text: string) => this.#namespaces.get(text)?.name ?? this.#strings.intern(text),
    };
    const outcome = evaluateBatch(operations, origin, (namespace, key) => this.#lastChange(namespace, key));
    if (outcome.conflict === null && outcome.changes.length > 0) {
      this.#revision += 1;
      this.#record(outcome.changes);
    }
    this.#compactedTo = this.#log.trim() ?? this.#compactedTo;
    const { conflict } = outcome;
    if (conflict !== null) return { conflict, results: NONE, revision: this.#revision, changes: expired };
    const changes = expired.length === 0 ? outcome.changes : [...expired, ...outcome.changes];
    return { conflict, results: outcome.results, revision: this.#revision, changes };
  }

  /** Returns an entry unless it has expired at `now` (Unix milliseconds). */
  get(namespace: string, key: string, now: number): Change | undefined {
    const last = this.#last(namespace, key);
    return last !== undefined && this.#isVisible(last, now) ? this.#records.read(last) : undefined;
  }

  /** Returns the last version of a key, including tombstones, or 0 if it was never written. */
  versionOf(namespace: string, key: string): number {
    return this.#lastChange(namespace, key)?.version ?? 0;
  }

  /** Returns entries of a namespace, without those of namespaces below it, ordered by the UTF-16 code units of their keys. */
  list(namespace: string, { limit, ...range }: ListQuery, now: number): { readonly items: Change[]; readonly more: boolean } {
    const items: Change[] = [];
    for (const entry of this.#namespaces.get(namespace)?.entries(range) ?? NONE) {
      if (!this.#isVisible(entry, now)) continue;
      if (items.length >= limit) return { items, more: true };
      items.push(this.#records.read(entry));
    }
    return { items, more: false };
  }

  /** Returns the namespaces that have an entry at `now`, in order. */
  namespaces(query: NamespacesQuery, now: number): { readonly items: ListedNamespace[]; readonly more: boolean } {
    const items: ListedNamespace[] = [];
    for (const namespace of this.#namesIn(query)) {
      for (const entry of this.#namespaces.get(namespace)?.entries({}) ?? NONE) {
        if (!this.#isVisible(entry, now)) continue;
        if (items.length >= query.limit) return { items, more: true };
        items.push({ namespace, expiresAt: this.#records.expiresAtOf(entry) });
        break;
      }
    }
    return { items, more: false };
  }

  /**
   * Returns the changes after a revision, in order, or "compacted" if some of them are no longer kept. Revisions are not split,
   * so a page may exceed its limit.
   */
  changesSince(revision: number, query: ChangesQuery): ChangesResponse {
    if (revision < this.#compactedTo || revision > this.#revision) return { kind: "compacted", compactedTo: this.#compactedTo };
    const { changes, stoppedAt } = this.#log.since(revision, query);
    return { kind: "changes", changes, revision: stoppedAt ?? this.#revision, more: stoppedAt !== null };
  }

  /** Next expiry time in Unix milliseconds. A command, possibly without operations, should follow soon after it. */
  nextExpiry(): number | null {
    return this.#expiry.first();
  }

  /** All records of the machine, in the order of their changes. */
  *records(): Generator<Change> {
    const old: RecordId[] = [];
    for (const entries of this.#namespaces.values()) {
      for (const last of entries.latestChanges()) if (this.#records.revisionOf(last) <= this.#compactedTo) old.push(last);
    }
    const records = this.#records;
    old.sort((a, b) => records.revisionOf(a) - records.revisionOf(b) || records.positionOf(a) - records.positionOf(b));
    for (const id of old) yield records.read(id);
    for (const id of this.#log) yield records.read(id);
  }

  /** SHA-256 hash of the complete state, including the change log, in hexadecimal. Reads every record. */
  digest(): string {
    return stateDigest(this.records(), this);
  }

  *#namesIn({ root, after = "" }: NamespacesQuery): Generator<string> {
    // The root is not next to those below it: "a-b" sorts between "a" and "a/b".
    if (root !== undefined && root > after) yield root;
    const prefix = root === undefined ? "" : `${root}/`;
    for (const name of this.#occupied.keys(after > prefix ? after : prefix)) {
      if (!name.startsWith(prefix)) return;
      if (name !== after) yield name;
    }
  }

  #restored(id: RecordId, record: Pick<Change, "namespace" | "key" | "expiresAt">): void {
    this.#replaced(this.#entriesOf(record.namespace).load(record.key, id), record);
    if (this.#records.revisionOf(id) > this.#compactedTo) this.#log.append(id);
  }

  #expire(): readonly Change[] {
    const over = this.#expiry.expiredAt(this.#clock);
    if (over.length === 0) return NONE;
    this.#revision += 1;
    const revision = this.#revision;
    const changes = over.map(
      ({ namespace, key }, position): Change => ({
        op: "expire",
        namespace,
        key,
        value: null,
        version: this.versionOf(namespace, key) + 1,
        revision,
        position,
        updatedBy: EXPIRED_BY,
        updatedAt: this.#clock,
        expiresAt: null,
      }),
    );
    this.#record(changes);
    return changes;
  }

  #record(changes: readonly Change[]): void {
    for (const change of changes) {
      const id = this.#records.add(change);
      const entries = this.#entriesOf(change.namespace);
      if (!entries.hasEntries) this.#occupied.set(entries.name, undefined);
      this.#replaced(entries.put(change.key, id), change);
      if (!entries.hasEntries) this.#occupied.delete(entries.name);
      this.#log.append(id);
    }
  }

  /** Called when a change of a key follows another one, which only the change log may still need. */
  #replaced(previous: RecordId | undefined, next: Pick<Change, "namespace" | "key" | "expiresAt">): void {
    this.#expiry.replace(next, previous === undefined ? null : this.#records.expiresAtOf(previous), next.expiresAt);
    if (previous === undefined) return;
    if (this.#records.revisionOf(previous) <= this.#compactedTo) this.#drop(previous);
    else this.#records.markReplaced(previous);
  }

  #drop(id: RecordId): void {
    this.#onDropped({ revision: this.#records.revisionOf(id), position: this.#records.positionOf(id) });
    this.#records.remove(id);
  }

  #entriesOf(namespace: string): NamespaceEntries {
    let entries = this.#namespaces.get(namespace);
    if (entries === undefined) {
      entries = new NamespaceEntries(namespace, this.#records);
      this.#namespaces.set(namespace, entries);
    }
    return entries;
  }

  #last(namespace: string, key: string): RecordId | undefined {
    return this.#namespaces.get(namespace)?.last(key);
  }

  #lastChange(namespace: string, key: string): LastChange | undefined {
    const last = this.#last(namespace, key);
    if (last === undefined) return undefined;
    return {
      op: this.#records.isEntry(last) ? "set" : "delete",
      namespace: this.#records.namespaceOf(last),
      key,
      version: this.#records.versionOf(last),
    };
  }

  #isVisible(id: RecordId, now: number): boolean {
    const expiresAt = this.#records.expiresAtOf(id);
    return this.#records.isEntry(id) && (expiresAt === null || expiresAt > Math.max(now, this.#clock));
  }
}

/** State of the machine besides its records. */
export interface MachineMeta {
  /** The last revision. */
  readonly revision: number;
  /** The latest time in any applied command, in Unix milliseconds. */
  readonly clock: number;
  /** The last revision that the change log no longer holds completely. */
  readonly compactedTo: number;
}

/** Returns the SHA-256 hash in hexadecimal of the machine's metadata and all records, each encoded as a line of JSON. */
function stateDigest(records: Iterable<Change>, { revision, clock, compactedTo }: MachineMeta): string {
  const hash = createHash("sha256");
  let lines = digestLine([revision, clock, compactedTo]);
  for (const { op, namespace, key, value, version, revision, position, updatedBy, updatedAt, expiresAt } of records) {
    lines += digestLine([op, namespace, key, value, version, revision, position, updatedBy, updatedAt, expiresAt]);
    if (lines.length < DIGEST_CHUNK_LENGTH) continue;
    hash.update(lines);
    lines = "";
  }
  return hash.update(lines).digest("hex");
}

function digestLine(fields: readonly (string | number | null)[]): string {
  return `${JSON.stringify(fields)}\n`;
}

/** Returns the same object for equal strings, so that they share memory. */
class StringPool {
  readonly #texts = new Map<string, string>();
  /** Most strings equal the previous one. */
  #last = "";

  intern(text: string): string {
    if (text !== this.#last) this.#last = this.#known(text);
    return this.#last;
  }

  #known(text: string): string {
    const known = this.#texts.get(text);
    if (known !== undefined) return known;
    if (this.#texts.size >= MAX_POOLED_STRINGS) this.#texts.clear();
    this.#texts.set(text, text);
    return text;
  }
}
