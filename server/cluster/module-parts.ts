import type { Module, ModuleContext, PurgeStep } from "../core/modules/module.ts";
import type { Logger } from "../core/observability/logger.ts";
import { Drain } from "../features/gateways/drain.ts";
import { type GatewaySetup, RESPONSE_MS } from "../features/gateways/gateways-module.ts";
import { countRunningTurns } from "../features/gateways/lone-gateway.ts";
import type { SessionStore } from "../features/import-export/session-store.ts";
import type { SharedRooms } from "../features/rooms/room-directory.ts";
import type { Indexes } from "../features/search/index/indexes.ts";
import type { ConnectStore } from "../features/settings/store-connection.ts";
import type { SessionParts } from "../sessions/session-parts.ts";
import type { Cluster } from "./cluster.ts";
import { ClusterDrain, type GatewayConnections } from "./cluster-drain.ts";
import { ClusterHealth } from "./operators/cluster-health.ts";
import { ClusterRegister } from "./operators/cluster-register.ts";
import { ClusterSessions } from "./relay/cluster-sessions.ts";
import { OwnerSearch } from "./relay/owner-search.ts";
import { sharedIndexes } from "./search/shared-indexes.ts";
import { SessionMover } from "./sessions/session-mover.ts";
import { joinTenants } from "./tenants/join-tenants.ts";
import { leftFilesModule } from "./tenants/left-files.ts";
import { TenantRemains } from "./tenants/tenant-remains.ts";

/** The parts that modules use in a cluster in place of local ones. */
export interface ModuleParts {
  readonly configStore: () => Promise<ConnectStore>;
  readonly sessionStore: () => Promise<SessionStore>;
  readonly searchIndexes: (context: ModuleContext) => Indexes;
  readonly rooms: SharedRooms;
  readonly gateway: (context: ModuleContext, parts: SessionParts, name: string) => GatewaySetup;
  readonly sessions: (parts: SessionParts) => ClusterSessions;
  readonly lastPurgeStep: PurgeStep;
  readonly leftFiles: Pick<Module, "start" | "sweep">;
  readonly joinTenants: typeof joinTenants;
}

/**
 * Returns the cluster's parts for modules. Those of optional features load their code on first use.
 *
 * @param connections returns the connections, which are created after the modules
 */
export function moduleParts(cluster: Cluster, logger: Logger, connections: () => GatewayConnections): ModuleParts {
  const roomTable = async (tenantId: string) =>
    new (await import("./rooms/room-table.ts")).RoomTable(cluster.database.query, cluster.id, tenantId);
  return {
    joinTenants,
    leftFiles: leftFilesModule(cluster, logger),
    lastPurgeStep: new TenantRemains(cluster),
    sessions({ directory, list, activity, broadcaster }) {
      const peers = { gateways: cluster, search: new OwnerSearch(cluster, cluster.config.takeoverMs) };
      return new ClusterSessions({ peers, cluster, directory, list, feed: activity, broadcaster });
    },
    configStore: async () =>
      (await import("./configuration/database-store.ts")).databaseStore({ database: cluster.database, gateways: cluster, logger }),
    sessionStore: async () => new (await import("./tenants/shared-session-store.ts")).SharedSessionStore(cluster),
    searchIndexes: (context) => sharedIndexes(cluster, context),
    rooms: {
      async logsOf(tenantId, options) {
        // The sync brings the definitions that the former owner has changed.
        const [{ SharedRoomLogs }] = await Promise.all([import("./rooms/shared-room-logs.ts"), cluster.sync()]);
        return new SharedRoomLogs(cluster, tenantId, options);
      },
      hasLogs: async (tenantId) => (await roomTable(tenantId)).hasLogs(),
      purge: async (tenantId) => (await roomTable(tenantId)).purge(),
    },
    gateway({ config, metrics, logger }, { directory, demandOf, agentLimit }, name) {
      const mover = new SessionMover({ cluster, directory, evict: (sessionId) => connections().evict(sessionId), logger });
      // No load balancer has to notice the drain of a worker.
      const delayMs = Math.max(config.role === "worker" ? 0 : config.drainDelay, RESPONSE_MS);
      const moves = new ClusterDrain({ cluster, directory, mover, delayMs, logger });
      const drain = new Drain(() => moves.finish(connections()), config.drainTime, logger, moves);
      cluster.placement.attach({ demandOf, agentLimit, mover, isDrainLate: () => drain.isLate });
      const register = new ClusterRegister(cluster, {
        runningTurns: () => countRunningTurns(directory),
        drain: (acceptsLoss) => drain.begin(acceptsLoss),
      });
      const health = new ClusterHealth(cluster, metrics);
      const dependencies = [
        { name: "database", required: true, check: () => health.checkDatabase() },
        { name: cluster.config.filesBucket === null ? "shared folder" : "local files", required: true, check: () => health.checkFiles() },
      ];
      return { drain, register, dependencies, start: () => register.name(name) };
    },
  };
}
