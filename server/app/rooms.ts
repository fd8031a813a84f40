import type { ConfigStore } from "../configuration/config-store.ts";
import type { MemberDirectory } from "../people/members/member-directory.ts";
import { RoomDirectory } from "../rooms/room-directory.ts";
import { GUEST } from "../rooms/room-user.ts";
import type { Core } from "./core.ts";
import type { SessionParts } from "./session-parts.ts";

/** Creates the rooms of all tenants. */
export function createRooms(
  core: Core,
  parts: SessionParts,
  services: { members: MemberDirectory; configStore: ConfigStore },
): RoomDirectory {
  const { storage, gate, config, metrics, predefinedRooms = {}, observer, now } = core;
  const rooms = new RoomDirectory({
    storage,
    eventLog: parts.eventLog,
    broadcaster: parts.roomBroadcaster,
    store: services.configStore,
    predefined: predefinedRooms,
    gate,
    hasUser: async (tenantId, userId) =>
      (config.devMode && userId.startsWith(GUEST)) || (await services.members.read(tenantId, userId)) !== undefined,
    warn: observer.warn,
    now,
  });
  gate.addPart({ name: "rooms", stop: (tenantId) => rooms.stop(tenantId) });
  metrics.countRooms = () => rooms.count();
  return rooms;
}
