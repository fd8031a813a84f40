import type * as rest from "../../../generated/gateway/operations.ts";
import type { Catalogues } from "../../agents/catalogue.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import { created, versioned } from "../../core/request/resource.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { OpenAccess } from "../../identity/people/access/open-access.ts";
import { type EventStreams, SSE_TYPE } from "../../sessions/api/event-streams.ts";
import type { RoomAgents } from "./agents/room-agents.ts";
import type { RoomChanges } from "./room-changes.ts";
import type { RoomDirectory } from "./room-directory.ts";
import { withGatewayErrors } from "./room-errors.ts";
import { readEventPage, streamRoom } from "./room-events.ts";
import { toSummary } from "./room-messages.ts";
import { definitionOf, type RecordedDefinition, toResource } from "./room-resource.ts";
import { userOf } from "./room-user.ts";
import type { TenantRooms } from "./tenant-rooms.ts";

export interface RoomsOperationsOptions {
  readonly directory: RoomDirectory;
  readonly agents: Pick<RoomAgents, "states">;
  readonly streams: EventStreams;
  readonly access: OpenAccess;
  readonly catalogues: Catalogues;
}

/** `/api/v1/rooms` */
export class RoomsOperations implements rest.RoomsOperations<Call> {
  readonly #options: RoomsOperationsOptions;

  constructor(options: RoomsOperationsOptions) {
    this.#options = options;
  }

  async list(request: rest.RoomsListInput, call: Call) {
    const mayHaveRooms = await this.#options.directory.mayHaveRooms(call.membership.tenantId);
    const visible = mayHaveRooms ? await this.#in(call, async ({ rooms }) => rooms.list(userOf(call.membership))) : [];
    return listed(
      pageByKey(request, visible, ({ id }) => id),
      (room) => toSummary(room, userOf(call.membership)),
    );
  }

  create({ body }: rest.RoomsCreateInput, call: Call) {
    return this.#change(call, async (changes) => {
      const room = await changes.create(body, await call.resourceId());
      return created(`rooms/${room.id}`, room.version, toResource(room));
    });
  }

  read({ roomId }: rest.RoomsReadInput, call: Call) {
    return this.#in(call, async ({ rooms }) => respondWith(definitionOf(rooms.find(roomId, userOf(call.membership)))));
  }

  update({ roomId, body, ...preconditions }: rest.RoomsUpdateInput, call: Call) {
    return this.#change(call, async (changes) => respondWith(await changes.update(roomId, body, preconditions)));
  }

  async delete({ roomId, ...preconditions }: rest.RoomsDeleteInput, call: Call) {
    await this.#change(call, (changes) => changes.delete(roomId, preconditions));
    return { status: 204 } as const;
  }

  invite({ roomId, userId }: rest.RoomsInviteInput, call: Call) {
    return this.#change(call, async (changes) => respondWith(await changes.invite(roomId, userId)));
  }

  async uninvite({ roomId, userId }: rest.RoomsUninviteInput, call: Call) {
    await this.#change(call, (changes) => changes.uninvite(roomId, userId));
    return { status: 204 } as const;
  }

  participants({ roomId, ...request }: rest.RoomsParticipantsInput, call: Call) {
    return this.#in(call, async (tenant) => {
      const room = tenant.rooms.find(roomId, userOf(call.membership));
      const page = { ...pageByKey(request, room.participants(), ({ userId }) => userId), size: room.size };
      const agents = await this.#options.agents.states(tenant, room);
      return { status: 200, body: agents.length === 0 ? page : { ...page, agents } } as const;
    });
  }

  events(request: rest.RoomsEventsInput, call: Call): Promise<rest.RoomsEventsResult> {
    const { roomId, event, epoch, lastEventId, afterSeq } = request;
    return this.#in(call, async (tenant): Promise<rest.RoomsEventsResult> => {
      if (call.accepts(SSE_TYPE)) {
        const join = { roomId, ...omitUndefined({ events: event?.split(","), epoch, afterSeq: lastEventId ?? afterSeq }) };
        return { status: 200, contentType: SSE_TYPE, body: await streamRoom({ ...this.#options, tenant }, join, call) };
      }
      const { rooms, logs } = tenant;
      const user = userOf(call.membership);
      const room = rooms.find(roomId, user);
      if (room.isInbox && !room.admits(user)) throw new GatewayError("JOIN_DENIED", "Only its owner can read an inbox.");
      return { status: 200, body: await readEventPage(logs, room, request, user) };
    });
  }

  trigger({ roomId, idempotencyKey, body }: rest.RoomsTriggerInput, call: Call) {
    return this.#in(call, async ({ rooms }) => {
      const { event, data = null, meta } = body;
      // The ID is in the log with the event, so the event is not sent again if the gateway is killed before it stores the response.
      const clientEventId = body.clientEventId ?? (idempotencyKey === undefined ? undefined : await call.resourceId());
      const room = rooms.find(roomId, userOf(call.membership));
      rooms.admitEvent(userOf(call.membership), room, event);
      if (room.isInbox) await rooms.assertUserOf(room);
      const sent = await rooms.trigger(roomId, { event, data, ...omitUndefined({ meta, clientEventId }) }, call.membership.userId);
      return { status: 200, body: sent } as const;
    });
  }

  #in<Result>({ membership }: Call, run: (tenant: TenantRooms) => Promise<Result>): Promise<Result> {
    return withGatewayErrors(() => this.#options.directory.use(membership.tenantId, run));
  }

  #change<Result>(call: Call, run: (changes: RoomChanges) => Promise<Result>): Promise<Result> {
    return this.#in(call, async (tenant) => {
      // Loaded on demand, like the rooms themselves.
      const { RoomChanges } = await import("./room-changes.ts");
      return run(new RoomChanges(tenant, call.membership, await this.#options.catalogues.of(call.membership.tenantId)));
    });
  }
}

function respondWith(definition: RecordedDefinition) {
  return versioned(definition.version, toResource(definition));
}
