import { setTimeout } from "node:timers/promises";
import type { Session } from "../../../generated/gateway/types.ts";
import { payloads, textFrame } from "../../../packages/event-log/text-frame.ts";
import type { Readers } from "../../core/request/session-access.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { ActivityFeed } from "../../sessions/directory/activity-feed.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { SessionList } from "../../sessions/directory/session-list.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import type { Activity } from "../../sessions/runtime/session-activity.ts";
import { type ActivityQuery, queryActivities } from "../../sessions/runtime/session-activity.ts";
import type { ActivityReport, RemoteSessions } from "../../sessions/session-hooks.ts";
import type { Cluster } from "../cluster.ts";
import { SESSION } from "../sessions/session-ownership.ts";
import { ownerUnavailable } from "./owner-search.ts";
import type { PeerAccess } from "./peer-access.ts";
import { WatchedTenants } from "./watched-tenants.ts";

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
    const news: Reports = {
      tenantId,
      reports: reports.map(({ sessionId, frame, readers }) => ({ sessionId, readers, json: [...payloads(frame)].join("") })),
    };
    this.#reported = this.#options.peers.gateways.publish(REPORTS, news);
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

  async current(tenantId: string, sessionIds: readonly string[]): Promise<Session[]> {
    const answers = await this.#ask<Session>(await this.#ownersOf(tenantId), CURRENT, { tenantId, sessionIds }, LIST_TIMEOUT_MS);
    return answers.flatMap((answer) => answer ?? []);
  }

  /** Lists the other gateways that own sessions of a tenant. */
  #ownersOf(tenantId: string): Promise<readonly Peer[]> {
    const { cluster } = this.#options;
    return cluster.database.query<Peer>(OWNERS, [tenantId, cluster.id]);
  }

  /** Calls several gateways. Returns null for each one that does not answer. */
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
