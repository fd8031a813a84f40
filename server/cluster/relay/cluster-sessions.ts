import { setTimeout } from "node:timers/promises";
import type { Session } from "../../../generated/gateway/types.ts";
import { payloads, textFrame } from "../../../packages/event-log/text-frame.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Readers } from "../../core/request/session-access.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { ActivityFeed } from "../../sessions/directory/activity-feed.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { SessionList } from "../../sessions/directory/session-list.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import { type Activity, type ActivityQuery, queryActivities } from "../../sessions/runtime/session-activity.ts";
import type { ActivityReport, RemoteSessions } from "../../sessions/session-hooks.ts";
import type { Cluster } from "../cluster.ts";
import { SESSION } from "../sessions/session-ownership.ts";
import { ownerUnavailable, type PeerAccess } from "./owner-search.ts";

const WATCHES = "activity.watches";
const HELLO = "activity.hello";
/** Interval at which a gateway withdraws from the tenants that have no watchers left, in ms. */
const WATCH_SWEEP_MS = 30_000;

export interface ClusterSessionsOptions {
  readonly peers: Pick<PeerAccess, "gateways" | "search">;
  readonly cluster: Pick<Cluster, "id" | "database">;
  readonly directory: Pick<SessionDirectory, "ofTenant">;
  readonly list: Pick<SessionList, "inMemory">;
  readonly feed: Pick<ActivityFeed, "changed" | "received" | "deletedElsewhere">;
  readonly broadcaster: Pick<Broadcaster, "watchers">;
}

interface Reports {
  readonly tenantId: string;
  readonly reports: readonly { readonly sessionId: string; readonly json: string; readonly readers?: Readers }[];
}

const REPORTS = "activity.reports";
const DELETED = "activity.deleted";
const ACTIVITIES = "activity.query";
const CURRENT = "sessions.current";
/** Time for which a list waits for the state of running sessions before it uses the stored one, in ms. */
const LIST_TIMEOUT_MS = 2000;
/** Pause before an owner that has not answered is asked again, in ms. */
const RETRY_MS = 500;

/** Parameters: tenant, this gateway. */
const OWNERS = `
  SELECT id, address FROM gateways
  WHERE NOT gone AND id <> $2 AND EXISTS (SELECT FROM claims WHERE tenant_id = $1 AND owner = id AND key LIKE '${SESSION}/%')`;

/** Exchanges the live state of sessions with the other gateways. */
export class ClusterSessions implements RemoteSessions {
  readonly #options: ClusterSessionsOptions;
  readonly #watched: WatchedTenants;
  /** Resolves when the last reports are committed. */
  #reported: Promise<void> = Promise.resolve();

  constructor(options: ClusterSessionsOptions) {
    const { peers, directory, list, feed, broadcaster } = options;
    const { gateways } = peers;
    this.#options = options;
    this.#watched = new WatchedTenants({
      gateways,
      broadcaster,
      catchUp: async (tenantId) => {
        for (const session of await directory.ofTenant(tenantId)) feed.changed(tenantId, session);
      },
    });
    gateways.subscribe<Reports>(REPORTS, ({ tenantId, reports }) => {
      if (broadcaster.watchers(tenantId).size === 0) return;
      feed.received(
        tenantId,
        reports.map(({ sessionId, json, readers = null }) => ({ sessionId, readers, frame: textFrame(json) })),
      );
    });
    gateways.subscribe<string>(DELETED, (sessionId) => feed.deletedElsewhere(sessionId));
    gateways.serve<{ tenantId: string; query: ActivityQuery }>(ACTIVITIES, async ({ tenantId, query }) => {
      const activities = await queryActivities(await directory.ofTenant(tenantId), query);
      await this.#reported;
      return activities;
    });
    gateways.serve<{ tenantId: string; sessionIds: string[] }>(CURRENT, ({ tenantId, sessionIds }) => list.inMemory(tenantId, sessionIds));
  }

  /** Learns from the other gateways which tenants they watch. */
  start(): Promise<void> {
    return this.#watched.start();
  }

  stop(): void {
    this.#watched.stop();
  }

  watch(tenantId: string): Promise<void> {
    return this.#watched.watch(tenantId);
  }

  isWatched(tenantId: string): boolean {
    return this.#watched.isWatchedElsewhere(tenantId);
  }

  report(tenantId: string, reports: readonly ActivityReport[]): void {
    if (reports.length === 0 || !this.isWatched(tenantId)) return;
    const notification: Reports = {
      tenantId,
      reports: reports.map(({ sessionId, frame, readers }) => ({ sessionId, readers, json: [...payloads(frame)].join("") })),
    };
    this.#reported = this.#options.peers.gateways.publish(REPORTS, notification);
  }

  deleted(tenantId: string, sessionId: string): void {
    if (this.isWatched(tenantId)) void this.#options.peers.gateways.publish(DELETED, sessionId);
  }

  async activities(tenantId: string, query: ActivityQuery): Promise<Activity[]> {
    const { peers } = this.#options;
    const deadline = performance.now() + peers.search.timeoutMs;
    for (let left = peers.search.timeoutMs; left > 0; left = deadline - performance.now()) {
      const answers = await this.#ask<Activity>(await this.#ownersOf(tenantId), ACTIVITIES, { tenantId, query }, left);
      if (answers.every((answer) => answer !== null)) {
        if (answers.length > 0) await peers.gateways.sync();
        return answers.flat();
      }
      await setTimeout(RETRY_MS);
    }
    throw ownerUnavailable();
  }

  async current(tenantId: string, sessionIds: readonly string[]): ReturnType<RemoteSessions["current"]> {
    const answers = await this.#ask<Session>(await this.#ownersOf(tenantId), CURRENT, { tenantId, sessionIds }, LIST_TIMEOUT_MS);
    return { sessions: answers.flatMap((answer) => answer ?? []), isComplete: !answers.includes(null) };
  }

  /** Lists the other gateways that own sessions of a tenant. */
  #ownersOf(tenantId: string): Promise<readonly Peer[]> {
    const { cluster } = this.#options;
    return cluster.database.query<Peer>(OWNERS, [tenantId, cluster.id]);
  }

  /** Calls several gateways. Returns null for each one that does not respond. */
  #ask<Item>(owners: readonly Peer[], name: string, request: object, timeoutMs: number): Promise<(Item[] | null)[]> {
    const { gateways, search } = this.#options.peers;
    const ask = (owner: Peer) =>
      search
        .whileAlive(owner, timeoutMs, (signal) => gateways.call<Item[]>(owner, name, request, signal))
        .catch((error: unknown) => {
          if (error instanceof Unreachable) return null;
          throw error;
        });
    return Promise.all(owners.map(ask));
  }
}

interface WatchedTenantsOptions extends Pick<ModuleContext, "gateways"> {
  readonly broadcaster: Pick<Broadcaster, "watchers">;
  /** Reports the sessions of a tenant that was watched before this gateway knew it. Never rejects. */
  readonly catchUp: (tenantId: string) => Promise<void>;
}

/** A change of the tenants that a gateway watches. `repeated` lists all of them for a gateway that has just started. */
interface WatchNotification {
  readonly change: "started" | "stopped" | "repeated";
  readonly tenantIds: readonly string[];
}

/** Tracks which gateways watch the activity of which tenants, so that no report is written to the database without a reader. */
class WatchedTenants {
  readonly #options: WatchedTenantsOptions;
  /** The tenants that this gateway watches, each with the publication of that. */
  readonly #own = new Map<string, Promise<void>>();
  /** IDs of the other gateways that watch, by tenant. */
  readonly #watchers = new Map<string, Set<string>>();
  #sweeping: NodeJS.Timeout | undefined;

  constructor(options: WatchedTenantsOptions) {
    const { gateways } = options;
    this.#options = options;
    gateways.subscribe<WatchNotification>(WATCHES, (notification, from) => this.#apply(notification, from));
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

  #apply({ change, tenantIds }: WatchNotification, from: string): void {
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

  async #publish(change: WatchNotification["change"], tenantIds: readonly string[]): Promise<void> {
    if (tenantIds.length > 0) await this.#options.gateways.publish(WATCHES, { change, tenantIds } satisfies WatchNotification);
  }
}
