import { type Change, CompactedError, ConnectionError, OutcomeUnknownError } from "#concordance-client";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { StoreClient, StoreWatch } from "../../features/settings/store-connection.ts";
import { type HistoryPage, hasAll, isWithin, readHistory, tenantNamespace } from "./history-page.ts";
import type { StoreLink } from "./store-link.ts";

export interface ChangeFeedOptions extends Pick<ModuleContext, "logger"> {
  readonly link: StoreLink;
  /** Removes the entries whose time is over. */
  readonly expire: () => Promise<void>;
}

interface Follower {
  readonly namespace: string;
  readonly onChange: (change: Change) => void;
  /** All changes up to this revision were delivered; null until a watch without `since` is open. */
  revision: number | null;
  readonly opening: PromiseWithResolvers<void>;
  readonly ending: PromiseWithResolvers<void>;
}

/** Maximum time between two reads, in ms. Notifications trigger most reads, but a gateway may exit before it sends one. */
const POLL_MS = 1000;

/** Feeds all watches of a gateway from the history, with one statement at a time, and lets entries expire. */
export class ChangeFeed {
  readonly #options: ChangeFeedOptions;
  readonly #followers = new Set<Follower>();
  #clusterId: string | null = null;
  #isRunning = false;
  #isWanted = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: ChangeFeedOptions) {
    this.#options = options;
  }

  readonly watch: StoreClient["watch"] = (namespace, { since = null, onChange }): StoreWatch => {
    const [opening, ending] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const follower: Follower = { namespace, onChange, revision: since, opening, ending };
    this.#followers.add(follower);
    this.wake();
    return {
      opened: opening.promise,
      ended: ending.promise,
      get revision() {
        return follower.revision;
      },
      close: () => this.#end(follower, null),
    };
  };

  /** Reads the next changes as soon as possible. */
  wake(): void {
    this.#isWanted = true;
    if (!this.#isRunning) void this.#run();
  }

  close(): void {
    clearTimeout(this.#timer);
    for (const follower of this.#followers) this.#end(follower, null);
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    clearTimeout(this.#timer);
    let pauseMs = POLL_MS;
    while (this.#isWanted && this.#followers.size > 0) {
      this.#isWanted = false;
      pauseMs = await this.#step().catch((error: unknown) => {
        // The link reports an outage itself.
        const isOutage = error instanceof ConnectionError || error instanceof OutcomeUnknownError;
        if (!isOutage) this.#options.logger.error({ error }, "failed to read the changes of the configuration");
        return POLL_MS;
      });
    }
    this.#isRunning = false;
    if (this.#followers.size > 0) this.#timer = setTimeout(() => this.wake(), pauseMs).unref();
  }

  /** Reads and delivers one page. Returns the time until the next read, in ms. */
  async #step(): Promise<number> {
    const followers = [...this.#followers];
    const since = followers.reduce((least, { revision }) => Math.min(least, revision ?? least), Number.MAX_SAFE_INTEGER);
    const page = await readHistory(this.#options.link, [...new Set(followers.map(({ namespace }) => tenantNamespace(namespace)))], since);
    const isReplaced = this.#clusterId !== null && this.#clusterId !== page.clusterId;
    this.#clusterId = page.clusterId;
    const byRoot = Map.groupBy(page.changes, ({ namespace }) => tenantNamespace(namespace));
    for (const follower of followers) {
      if (follower.revision !== null && (isReplaced || !hasAll(page, follower.revision))) {
        this.#end(follower, new CompactedError("The changes were compacted.", page.compactedTo));
      } else {
        this.#deliver(follower, page, byRoot.get(tenantNamespace(follower.namespace)) ?? []);
      }
    }
    if (page.revision < page.latest) this.#isWanted = true;
    if (page.expiryInMs === null) return POLL_MS;
    if (page.expiryInMs <= 0) await this.#options.expire();
    return Math.max(1, Math.min(POLL_MS, page.expiryInMs));
  }

  #deliver(follower: Follower, page: HistoryPage, changes: readonly Change[]): void {
    const since = follower.revision ?? page.latest;
    try {
      for (const change of changes) {
        if (change.revision > since && isWithin(change, follower.namespace) && this.#followers.has(follower)) follower.onChange(change);
      }
    } catch (error) {
      this.#end(follower, error as Error);
    }
    follower.revision = Math.max(since, page.revision);
    follower.opening.resolve();
  }

  #end(follower: Follower, error: Error | null): void {
    this.#followers.delete(follower);
    follower.opening.reject(error ?? new ConnectionError("The watch was closed."));
    if (error === null) follower.ending.resolve();
    else follower.ending.reject(error);
  }
}
