import { setTimeout as delay } from "node:timers/promises";
import { CompactedError } from "#concordance-client";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { readPages } from "../namespace-reading.ts";
import type { Changes, StoreClient, StoreHistory } from "../store-connection.ts";
import type { Subscription } from "./subscription.ts";
import type { WatchedNamespace } from "./watched-namespace.ts";

export interface CatchUpOptions extends Pick<ModuleContext, "logger"> {
  readonly client: StoreClient;
  readonly reader: StoreHistory;
}

/** Delay before a failed read is retried, in ms. */
export const AGAIN_MS = 1000;

/** Sends a subscription the changes since a revision until it can go live. */
export class CatchUp {
  readonly #options: CatchUpOptions;
  readonly #watched: WatchedNamespace;
  readonly #subscription: Subscription;
  /** All changes up to this revision were sent. */
  #since: number;
  /** First page of changes, until it is sent. */
  #page: Changes | null = null;
  /** Versions of the entries that were sent. After a compaction they show which entries have changed. */
  readonly #sent = new Map<string, number>();

  constructor(options: CatchUpOptions, watched: WatchedNamespace, subscription: Subscription, since: number) {
    this.#options = options;
    this.#watched = watched;
    this.#subscription = subscription;
    this.#since = since;
  }

  /** Reads the first page without sending it. @throws CompactedError, ConnectionError */
  async begin(): Promise<void> {
    this.#page = await this.#options.reader.read(this.#watched.namespace, this.#since);
  }

  /**
   * Sends all changes up to a revision, then lets the subscription go live. Never rejects: retries until the subscription ends. If
   * changes have been compacted meanwhile, sends the current entries instead, and of the deletions only those of entries that were
   * sent before.
   *
   * @param until revision that the tenant's watch has reached
   */
  async run(until: number): Promise<void> {
    const { reader, logger } = this.#options;
    const subscription = this.#subscription;
    let goal = until;
    let isCompacted = false;
    while (!subscription.isOver && !reader.isClosed) {
      try {
        if (isCompacted || subscription.isRestarted) {
          goal = await this.#sendAll();
          isCompacted = false;
        } else if (this.#since < Math.max(goal, subscription.droppedUpTo)) {
          await this.#sendPage();
        } else {
          subscription.goLive(this.#since);
          return;
        }
      } catch (error) {
        isCompacted ||= error instanceof CompactedError;
        if (isCompacted) logger.warn({ error }, "missed changes of a subscription were compacted, sending the current entries");
        else logger.warn({ error }, "failed to read the missed changes of a subscription, retrying");
        if (!(error instanceof CompactedError)) await delay(AGAIN_MS, undefined, { ref: false });
      }
    }
  }

  async #sendPage(): Promise<void> {
    const { changes, revision } = this.#page ?? (await this.#options.reader.read(this.#watched.namespace, this.#since));
    this.#page = null;
    // The store was reset meanwhile: these changes are outdated.
    if (this.#subscription.isRestarted) return;
    for (const change of changes) {
      if (change.namespace !== this.#watched.namespace) continue;
      if (change.op === "set") this.#sent.set(change.key, change.version);
      else this.#sent.delete(change.key);
      this.#subscription.send(this.#watched.notificationOf(change));
    }
    this.#since = revision;
  }

  /** Sends all entries that differ from what was sent, and the deletions. Returns the revision of this state. */
  async #sendAll(): Promise<number> {
    const { client } = this.#options;
    const watched = this.#watched;
    this.#page = null;
    this.#subscription.startOver();
    const present = new Set<string>();
    let asOf: number | undefined;
    for await (const { items, revision } of readPages(client, watched.namespace)) {
      if (this.#subscription.isOver) break;
      asOf ??= revision;
      for (const entry of items) {
        present.add(entry.key);
        // The watch reports later changes.
        if (entry.revision > asOf || this.#sent.get(entry.key) === entry.version) continue;
        this.#sent.set(entry.key, entry.version);
        this.#subscription.send(watched.notificationAt(asOf, entry));
      }
    }
    const revision = asOf ?? 0;
    for (const key of [...this.#sent.keys()]) {
      if (present.has(key) || this.#subscription.isOver) continue;
      const notification = await watched.deletionOf(key, revision);
      this.#sent.delete(key);
      if (notification !== null) this.#subscription.send(notification);
    }
    this.#since = revision;
    return revision;
  }
}
