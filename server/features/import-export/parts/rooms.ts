import { requirePermission } from "../../../core/request/authorize.ts";
import { quotaExceeded } from "../../../files/uploads/quota.ts";
import { withGatewayErrors } from "../../rooms/room-errors.ts";
import { settingsOf } from "../../rooms/room-record.ts";
import { listEntry, roomEventsEntry } from "../archive/archive-format.ts";
import type { ArchivePart } from "./archive-part.ts";

/** The rooms that members have created, with their history. */
export const rooms: ArchivePart<"rooms"> = {
  name: "rooms",
  keyOf: ({ id }) => id,

  async export({ rooms: transfer, configStore, tenantId, membership, tally, call }) {
    if (!(await configStore.mayHaveEntries())) return [];
    const { visible, hidden } = await transfer.list(membership);
    visible.sort((one, other) => (one.id < other.id ? -1 : 1));
    const at = { entry: listEntry("rooms") };
    if (hidden > 0) tally.warn(at, `Rooms that you may not see are not exported: ${hidden}. Seeing all of them requires room:manage.`);
    for (const room of visible) await call("addRoomEvents", room.id, await transfer.history(tenantId, room.id));
    return visible.map(({ id, record }) => ({ id, ...settingsOf(record), createdBy: record.createdBy ?? "" }));
  },

  async importer({ rooms: transfer, tenantId, membership, catalogues, authorOf, call, knownEntries, uploads }) {
    const catalogue = await catalogues.of(tenantId);
    const usage = await uploads.usage(tenantId);
    // Loaded on demand, because they need the compiler of schemas.
    const { importedRecord } = await import("../../rooms/room-changes.ts");
    const { checkSettings } = await import("../../rooms/check-settings.ts");
    return async (room, { warn }) => {
      knownEntries.push(roomEventsEntry(room.id));
      requirePermission(membership, "room:create");
      if (await transfer.exists(tenantId, room.id)) return null;
      await checkSettings(tenantId, room);
      const { agents = [] } = room;
      for (const { agentType } of agents) catalogue.check(agentType);
      if (agents.length > 0) warn(`The agents of the room "${room.id}" now act for you.`);
      const history = await call("roomEvents", room.id);
      if (history.length > 0) requirePermission(membership, "room:write");
      const bytes = history.reduce((sum, json) => sum + Buffer.byteLength(json), 0);
      if (bytes > 0 && usage.totalBytes + bytes > usage.quotaBytes) throw quotaExceeded("history of the room", bytes, usage);
      usage.totalBytes += bytes;
      return async () => {
        const record = await importedRecord(room, authorOf(room.createdBy), { caller: membership, catalogue });
        await withGatewayErrors(() => transfer.create(tenantId, { id: room.id, record, history }));
      };
    };
  },
};
