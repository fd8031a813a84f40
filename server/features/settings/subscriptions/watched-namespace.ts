import { type Change, ConcordanceError, type Entry } from "#concordance-client";
import { frameConfigUpdate } from "../../../../generated/gateway/notifications.ts";
import type { ConfigUpdate } from "../../../../generated/gateway/types.ts";
import { readPages } from "../namespace-reading.ts";
import type { ConfigTarget } from "../scopes.ts";
import type { StoreClient } from "../store-connection.ts";
import type { Subscription } from "./subscription.ts";

/** Actor of changes whose author is unknown. */
const UNSEEN = "concordance";

type SentUpdate = Pick<ConfigUpdate, "key" | "value" | "version" | "revision" | "op" | "updatedBy">;

/** A namespace with subscriptions. All of them receive the same notifications. */
export class WatchedNamespace {
  readonly namespace: string;
  readonly subscriptions = new Set<Subscription>();
  readonly #client: StoreClient;
  readonly #target: ConfigTarget;
  readonly #known = new KnownVersions();
  #seeding: Promise<void> | null = null;

  constructor(client: StoreClient, namespace: string, target: ConfigTarget) {
    this.#client = client;
    this.namespace = namespace;
    this.#target = target;
  }

  /** Resolves when the initial versions are known, which are needed after missed changes. Rejects with errors of the store's client. */
  seeded(): Promise<void> {
    this.#seeding ??= this.#seed().catch((error: unknown) => {
      this.#seeding = null;
      throw error;
    });
    return this.#seeding;
  }

  /** Sends a change to all subscriptions. */
  take(change: Change): void {
    this.#known.take(change);
    if (this.subscriptions.size === 0) return;
    this.#deliver(change.revision, this.notificationOf(change));
  }

  /** Returns the `config/update` for a change. */
  notificationOf({ key, value, version, revision, op, updatedBy }: SentUpdate): string {
    return frameConfigUpdate({ ...this.#target, key, value, version, revision, op, updatedBy });
  }

  /** Returns the `config/update` for the state of an entry at a revision. */
  notificationAt(revision: number, { key, value, version, updatedBy }: Entry): string {
    return this.notificationOf({ key, value, version, revision, op: "set", updatedBy });
  }

  /**
   * Returns the `config/update` for an entry that is missing at a revision; null if it exists again, as the watch reports that. The
   * author of the deletion is unknown. Rejects with errors of the store's client.
   */
  async deletionOf(key: string, revision: number): Promise<string | null> {
    const version = await this.#tombstoneOf(key);
    return version === null ? null : this.notificationOf({ key, value: null, version, revision, op: "delete", updatedBy: UNSEEN });
  }

  /**
   * Sends every entry that differs from its last notification, after changes were missed. Sends only the latest version, as of a
   * revision; the watch that starts there reports later changes. If it rejects, some notifications may have been sent.
   */
  async catchUp(revision: number): Promise<void> {
    for (const subscription of this.subscriptions) subscription.restart(revision);
    const present = new Set<string>();
    for await (const { items } of readPages(this.#client, this.namespace)) {
      for (const entry of items) {
        present.add(entry.key);
        if (entry.revision > revision || this.#known.get(entry.key) === entry.version) continue;
        this.#known.sent(entry.key, entry.version);
        this.#deliver(revision, this.notificationAt(revision, entry));
      }
    }
    for (const key of [...this.#known.keys()]) {
      if (present.has(key)) continue;
      const notification = await this.deletionOf(key, revision);
      this.#known.sentDeletion(key);
      if (notification !== null) this.#deliver(revision, notification);
    }
    this.#known.seeded();
  }

  #deliver(revision: number, notification: string): void {
    for (const subscription of this.subscriptions) subscription.deliver(revision, notification);
  }

  async #seed(): Promise<void> {
    for await (const { items } of readPages(this.#client, this.namespace)) this.#known.seed(items);
    this.#known.seeded();
  }

  /** Returns the version of a key's tombstone; null if the entry exists again, as the watch reports that. */
  async #tombstoneOf(key: string): Promise<number | null> {
    try {
      const { results } = await this.#client.batch([{ op: "check", namespace: this.namespace, key, cas: 0 }]);
      return results[0]?.version ?? 0;
    } catch (error) {
      if (error instanceof ConcordanceError && error.code === "CAS_CONFLICT") return null;
      throw error;
    }
  }
}

/** Last known version of a key. */
type SeenVersion = Pick<Entry, "key" | "version">;

/** Versions of a namespace's entries as last sent to its subscribers. Compared with the store after missed changes. */
class KnownVersions {
  readonly #versions = new Map<string, number>();
  /** Deletions seen before the initial entries were read, by key; null afterwards. Values are versions of tombstones. */
  #gone: Map<string, number> | null = new Map();

  get(key: string): number | undefined {
    return this.#versions.get(key);
  }

  keys(): IterableIterator<string> {
    return this.#versions.keys();
  }

  take({ key, op, version }: Change): void {
    if (version < (this.#versions.get(key) ?? 0)) return;
    if (op === "set") {
      this.#versions.set(key, version);
      this.#gone?.delete(key);
    } else {
      this.#versions.delete(key);
      this.#gone?.set(key, version);
    }
  }

  /** Adds initial entries. Newer changes that arrived meanwhile take precedence. */
  seed(entries: readonly SeenVersion[]): void {
    for (const { key, version } of entries) {
      const seen = this.#gone?.get(key) ?? this.#versions.get(key) ?? 0;
      if (version > seen) this.#versions.set(key, version);
    }
  }

  /** Marks the initial entries as complete. */
  seeded(): void {
    this.#gone = null;
  }

  /** Sets the version that was just sent to the subscribers. */
  sent(key: string, version: number): void {
    this.#versions.set(key, version);
  }

  /** Records that a deletion was just sent to the subscribers. */
  sentDeletion(key: string): void {
    this.#versions.delete(key);
  }
}
