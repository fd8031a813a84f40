import type { Membership } from "../../core/request/membership.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import { defineOwnerCall, type OwnerCall } from "./owner-call.ts";
import type { RoomDirectory } from "./room-directory.ts";
import { definitionOf, type RoomRecord } from "./room-resource.ts";

/** A room that a member has created. */
export interface StoredRoom {
  readonly id: string;
  readonly record: RoomRecord;
}

/** A room of an imported archive. */
export interface ImportedRoom extends StoredRoom {
  /** JSON of its events. */
  readonly history: readonly string[];
}

/** Reads and creates rooms for exports and imports, which run on any gateway. */
export class RoomTransfer {
  /** Whether there is a room with an ID. */
  readonly exists: OwnerCall<string, boolean>;
  /** Returns the JSON of the events that a room keeps as its history, oldest first; none if it was deleted. */
  readonly history: OwnerCall<string, string[]>;
  /** Creates a room. The limit on the rate of new rooms does not apply. */
  readonly create: OwnerCall<ImportedRoom, null>;
  readonly #list: OwnerCall<string, (StoredRoom & { readonly isAdmitted: boolean })[]>;

  constructor(gateways: Gateways, directory: RoomDirectory) {
    const parts = { gateways, directory };
    this.exists = defineOwnerCall(parts, "exists", async ({ rooms }, id) => rooms.get(id) !== undefined);
    this.history = defineOwnerCall(parts, "history", async ({ rooms, logs }, id) => {
      const room = rooms.get(id);
      return room === undefined ? [] : logs.stored(definitionOf(room));
    });
    this.create = defineOwnerCall(parts, "import", async ({ tenantId, rooms, logs, quota }, { id, record, history }) => {
      // Loaded on demand, because it needs the compiler of schemas.
      const definition = (await import("./room-record.ts")).toDefinition(tenantId, id, record, 0);
      if (rooms.get(id)?.channel.logId === definition.logId) return null;
      if (history.length > 0) await logs.create(definition.logId, id, history);
      const room = await rooms.create(definition, null).catch(async (error: unknown) => {
        // The sweep withdraws the mark if the room was stored after all.
        if (history.length > 0) await logs.markOrphaned(definition.logId, Date.now());
        throw error;
      });
      if (history.length === 0) return null;
      quota.markChanged(room);
      await quota.settle();
      return null;
    });
    this.#list = defineOwnerCall(parts, "list", async ({ rooms }, userId) => {
      const stored = rooms.list().filter((room) => room.definition.createdBy !== undefined);
      return stored.map((room) => ({ id: room.id, record: definitionOf(room).record, isAdmitted: room.admits({ id: userId }) }));
    });
  }

  /** Returns the stored rooms that a member may see, and the number of the others. */
  async list(member: Membership): Promise<{ visible: StoredRoom[]; hidden: number }> {
    const stored = await this.#list(member.tenantId, member.userId);
    const visible = stored.filter(({ isAdmitted }) => member.may("room:read") && (isAdmitted || member.may("room:manage")));
    return { visible, hidden: stored.length - visible.length };
  }
}
