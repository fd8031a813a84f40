import type { ModuleContext } from "../../core/modules/module.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";

export interface WatchedTenantsOptions extends Pick<ModuleContext, "gateways"> {
  readonly broadcaster: Pick<Broadcaster, "watchers">;
  /** Reports the sessions of a tenant that was watched before this gateway knew it. Never rejects. */
  readonly catchUp: (tenantId: string) => Promise<void>;
}

/** A change of the tenants that a gateway watches. `repeated` lists all of them for a gateway that has just started. */
interface WatchNews {
  readonly change: "started" | "stopped" | "repeated";
  readonly tenantIds: readonly string[];
}

const WATCHES = "activity.watches";
const HELLO = "activity.hello";
/** Interval at which a gateway withdraws from the tenants that have no watchers left, in ms. */
const WATCH_SWEEP_MS = 30_000;

/** Tracks which gateways watch the activity of which tenants, so that no report is written to the database without a reader. */
export class WatchedTenants {
  readonly #options: WatchedTenantsOptions;
  /** The tenants that this gateway watches, each with the publication of that. */
  readonly #own = new Map<string, Promise<void>>();
  /** IDs of the other gateways that watch, by tenant. */
  readonly #watchers = new Map<string, Set<string>>();
  #sweeping: NodeJS.Timeout | undefined;

  constructor(options: WatchedTenantsOptions) {
    const { gateways } = options;
    this.#options = options;
    gateways.subscribe<WatchNews>(WATCHES, (news, from) => this.#apply(news, from));
    gateways.subscribe(HELLO, () => void this.#publish("repeated", [...this.#own.keys()]));
    gateways.onGone((id) => this.#apply({ change: "stopped", tenantIds: [...this.#watchers.keys()] }, id));
  }

  start(): Promise<void> {
    this.#sweeping = setInterval(() => this.#sweep(), WATCH_SWEEP_MS).unref();
    return this.#options.gateways.publish(HELLO, null);
  }

  stop(): void {
    clearInterval(this.#sweeping);
  }

  /** Resolves when each gateway knows after its next `sync` that this one watches a tenant. */
  watch(tenantId: string): Promise<void> {
    const published = this.#own.get(tenantId) ?? this.#publish("started", [tenantId]);
    this.#own.set(tenantId, published);
    return published;
  }

  isWatchedElsewhere(tenantId: string): boolean {
    return this.#watchers.has(tenantId);
  }

  #apply({ change, tenantIds }: WatchNews, from: string): void {
    for (const tenantId of tenantIds) {
      const watchers = this.#watchers.get(tenantId) ?? new Set();
      const wasWatched = watchers.size > 0;
      if (change === "stopped") watchers.delete(from);
      else watchers.add(from);
      if (watchers.size === 0) this.#watchers.delete(tenantId);
      else this.#watchers.set(tenantId, watchers);
      if (change === "repeated" && !wasWatched) void this.#options.catchUp(tenantId);
    }
  }

  #sweep(): void {
    const unwatched = [...this.#own.keys()].filter((tenantId) => this.#options.broadcaster.watchers(tenantId).size === 0);
    for (const tenantId of unwatched) this.#own.delete(tenantId);
    void this.#publish("stopped", unwatched);
  }

  async #publish(change: WatchNews["change"], tenantIds: readonly string[]): Promise<void> {
    if (tenantIds.length > 0) await this.#options.gateways.publish(WATCHES, { change, tenantIds } satisfies WatchNews);
  }
}
