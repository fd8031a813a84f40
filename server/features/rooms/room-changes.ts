import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { NewRoom, RoomPatch } from "../../../generated/gateway/types.ts";
import { RoomError } from "../../../packages/rooms/src/core/room-error.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { checkPreconditions, type Preconditions, rejectFixedFields } from "../../core/request/resource.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { checkKeywords, checkSettings, isRoomId, specViolations } from "./check-settings.ts";
import { settingsOf, toDefinition } from "./room-record.ts";
import { definitionOf, type RecordedDefinition, type RoomRecord, type RoomSettings } from "./room-resource.ts";
import { userOf } from "./room-user.ts";
import type { TenantRooms } from "./tenant-rooms.ts";

/** A member who sets the fields of a room, with the agents that can be chosen. */
interface Author {
  readonly caller: Membership;
  readonly catalogue: Pick<AgentCatalogue, "check" | "checkPrice">;
}

/** Changes of the definitions of rooms by a member. */
export class RoomChanges {
  readonly #tenant: TenantRooms;
  readonly #caller: Membership;
  readonly #catalogue: Author["catalogue"];

  constructor(tenant: TenantRooms, caller: Membership, catalogue: Author["catalogue"]) {
    this.#tenant = tenant;
    this.#caller = caller;
    this.#catalogue = catalogue;
  }

  /** @param incarnation the same for a repeated request */
  async create({ id, ...settings }: NewRoom, incarnation: string): Promise<RecordedDefinition> {
    const { rooms, tenantId } = this.#tenant;
    if (!isRoomId(id)) throw invalidField("/id", 'must not be "." or ".."');
    await checkKeywords(settings);
    const record = await this.#checked({ name: settings.name, incarnation }, settings);
    try {
      return definitionOf(await rooms.create(toDefinition(tenantId, id, record, 0), userOf(this.#caller)));
    } catch (error) {
      // A request with the same key may have created it, before the gateway was killed.
      const existing = error instanceof RoomError && error.code === "ROOM_EXISTS" ? rooms.get(id) : undefined;
      if (existing === undefined || definitionOf(existing).record.incarnation !== incarnation) throw error;
      return definitionOf(existing);
    }
  }

  async update(id: string, patch: RoomPatch, preconditions: Preconditions): Promise<RecordedDefinition> {
    const room = await this.#change(id, async (current) => {
      this.#authorize(current, preconditions);
      rejectFixedFields(patch, { id }, { id: "Create a new room." });
      await checkKeywords(patch, current.record);
      const fields = Object.entries({ ...current.record, ...omitUndefined(patch) }).filter(([, value]) => value !== null);
      return this.#checked(current.record, Object.fromEntries(fields) as unknown as RoomSettings);
    });
    if (patch.events !== undefined) await this.#tenant.quota.settle();
    return room;
  }

  async delete(id: string, preconditions: Preconditions): Promise<void> {
    this.#checkStored(id);
    await this.#tenant.stored.delete(id, userOf(this.#caller), (current) => this.#authorize(current, preconditions));
    await this.#tenant.quota.settle();
  }

  /** Adds a user to the members of a room, and notifies them. */
  async invite(id: string, userId: string): Promise<RecordedDefinition> {
    const isMember = await this.#tenant.hasUser(userId);
    let isNew = false;
    const room = await this.#change(id, (current) => {
      this.#authorize(current);
      if (!isMember) throw new GatewayError("MEMBER_NOT_FOUND", "The user is not a member of the tenant.");
      const { members = [] } = current.record;
      isNew = !members.includes(userId);
      const record = { ...current.record, members: [...members, userId] };
      if (isNew && specViolations(record).length > 0)
        throw new GatewayError("CONFLICT", `The room has ${members.length} members. Remove one.`);
      return isNew ? record : null;
    });
    const invitation = { event: "room.invited", data: { roomId: id, name: room.name } };
    if (isNew) await this.#tenant.rooms.trigger(`inbox:${userId}`, invitation, this.#caller.userId);
    return room;
  }

  async uninvite(id: string, userId: string): Promise<void> {
    await this.#change(id, (current) => {
      if (userId === this.#caller.userId) this.#checkVisible(current);
      else this.#authorize(current);
      const { members = [] } = current.record;
      return members.includes(userId) ? { ...current.record, members: members.filter((member) => member !== userId) } : null;
    });
  }

  async #change(id: string, change: (current: RecordedDefinition) => Promise<RoomRecord> | RoomRecord | null): Promise<RecordedDefinition> {
    this.#checkStored(id);
    return this.#tenant.stored.update(id, userOf(this.#caller), change);
  }

  /** @throws GatewayError FORBIDDEN for a predefined room */
  #checkStored(id: string): void {
    const room = this.#tenant.rooms.get(id);
    if (room === undefined || room.definition.createdBy !== undefined) return;
    this.#checkVisible(definitionOf(room));
    throw new GatewayError("FORBIDDEN", `Room '${id}' is predefined. Only the operator of the gateway can change it.`);
  }

  /** @throws RoomError ROOM_NOT_FOUND if the caller may not see the room */
  #checkVisible({ id }: RecordedDefinition): void {
    this.#tenant.rooms.find(id, userOf(this.#caller));
  }

  /** @throws GatewayError FORBIDDEN, VERSION_CONFLICT */
  #authorize(current: RecordedDefinition, preconditions: Preconditions = {}): void {
    this.#checkVisible(current);
    requirePermission(this.#caller, "room:create");
    if (current.createdBy !== this.#caller.userId) requirePermission(this.#caller, "room:manage", "The room belongs to another user. ");
    checkPreconditions(preconditions, current.version, "room");
  }

  #checked(before: RoomRecord, fields: RoomSettings): Promise<RoomRecord> {
    return checkedRecord(before, fields, { caller: this.#caller, catalogue: this.#catalogue });
  }
}

/** Returns the record of a room of an imported archive. Throws like `checkedRecord`. */
export async function importedRecord({ id, ...settings }: NewRoom, createdBy: string, author: Author): Promise<RoomRecord> {
  requirePermission(author.caller, "room:create");
  if (!isRoomId(id)) throw invalidField("/id", 'must not be "." or ".."');
  return checkedRecord({ name: settings.name, incarnation: randomUUID(), createdBy }, settings, author);
}

/** Returns a record with new settings. @throws GatewayError INVALID_MESSAGE, FORBIDDEN, AGENT_NOT_FOUND */
async function checkedRecord(before: RoomRecord, fields: RoomSettings, { caller, catalogue }: Author): Promise<RoomRecord> {
  const settings = settingsOf(fields);
  await checkSettings(caller.tenantId, settings, before);
  const { incarnation, createdBy, createdAt, agentsSetBy } = before;
  // A creator who can change the room again must not lock themselves out by making it private.
  const excludesCreator = caller.userId === createdBy && before.visibility !== "private" ? undefined : before.excludesCreator;
  const record = { ...settings, ...omitUndefined({ incarnation, createdBy, excludesCreator, createdAt, agentsSetBy }) };
  const { agents = [] } = settings;
  if (isDeepStrictEqual(agents, before.agents ?? [])) return record;
  if (agents.length > 0) {
    for (const needed of ["session:create", "session:write"] as const) requirePermission(caller, needed, "Agents need a session. ");
  }
  for (const [index, { agentType, visitors }] of agents.entries()) {
    catalogue.check(agentType);
    if (visitors?.maxCostPerDay !== undefined) catalogue.checkPrice(agentType, `/agents/${index}/visitors/maxCostPerDay`);
  }
  return { ...record, agentsSetBy: caller.userId };
}
