import type { Core } from "../../app/core.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { RoomDirectory, type SharedRooms } from "./room-directory.ts";
import { GUEST } from "./room-user.ts";

/** Creates the rooms of all tenants. */
export function createRooms(
  core: Core,
  parts: SessionParts,
  services: { members: MemberDirectory; configStore: ConfigStore },
): RoomDirectory {
  const { storage, gate, gateways, cluster, config, metrics, predefinedRooms = {}, observer, now } = core;
  const rooms = new RoomDirectory({
    storage,
    eventLog: parts.eventLog,
    broadcaster: parts.roomBroadcaster,
    store: services.configStore,
    predefined: predefinedRooms,
    gate,
    gateways,
    shared: cluster && sharedRooms(cluster),
    hasUser: async (tenantId, userId) =>
      (config.devMode && userId.startsWith(GUEST)) || (await services.members.read(tenantId, userId)) !== undefined,
    warn: observer.warn,
    now,
  });
  gate.addPart({ name: "rooms", stop: (tenantId) => rooms.stop(tenantId), purge: (tenantId) => rooms.purge(tenantId) });
  metrics.countRooms = () => rooms.count();
  return rooms;
}

/** Loads the code on first use. */
function sharedRooms(cluster: Cluster): SharedRooms {
  const table = async (tenantId: string) =>
    new (await import("../../cluster/rooms/room-table.ts")).RoomTable(cluster.database.query, cluster.id, tenantId);
  return {
    async logsOf(tenantId, options) {
      // The sync brings the definitions that the former owner has changed.
      const [{ SharedRoomLogs }] = await Promise.all([import("../../cluster/rooms/shared-room-logs.ts"), cluster.sync()]);
      return new SharedRoomLogs(cluster, tenantId, options);
    },
    hasLogs: async (tenantId) => (await table(tenantId)).hasLogs(),
    purge: async (tenantId) => (await table(tenantId)).purge(),
  };
}
