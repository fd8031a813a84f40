import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RoomsEventsInput } from "../../../generated/gateway/operations.ts";
import { serializeRoomJoined } from "../../../generated/gateway/serializers.ts";
import type { RoomEvent, RoomEventPage } from "../../../generated/gateway/types.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { JoinRequest } from "../../../packages/rooms/src/core/client.ts";
import { ANY_EVENT, isDroppable, type RoomDefinition } from "../../../packages/rooms/src/core/definitions.ts";
import type { RoomUser } from "../../../packages/rooms/src/core/participant.ts";
import { narrow, rightsIn, wireFor } from "../../../packages/rooms/src/core/restriction.ts";
import type { Room } from "../../../packages/rooms/src/core/room.ts";
import type { Transport, Wire } from "../../../packages/rooms/src/core/wire.ts";
import type { Call } from "../../core/request/call.ts";
import { decodeCursor, encodeCursor } from "../../core/request/paging.ts";
import { eventTypeOf } from "../../core/storage/projections/event-json.ts";
import type { OpenAccess } from "../../identity/people/access/open-access.ts";
import { type EventStream, sse } from "../../sessions/api/event-stream.ts";
import type { EventStreams } from "../../sessions/api/event-streams.ts";
import type { RoomLogs } from "./room-logs.ts";
import { joinedMessage, noticeMessage } from "./room-messages.ts";
import { holdRoomAccess, type MemberUser, userOf } from "./room-user.ts";
import type { TenantRooms } from "./tenant-rooms.ts";

const SERVER_SENT: Wire = {
  encode: ({ frames, events }) =>
    Buffer.from(events.map(({ seq, start, end }) => `id: ${seq}\n${sse("room_event", frames.toString("utf8", start, end))}`).join("")),
  notice(notice) {
    const json = noticeMessage(notice);
    return Buffer.from(sse(eventTypeOf(json), json));
  },
};

/** Events after which the client is no longer in the room. */
const FINAL_EVENT = /^event: (room_deleted|error)\n/;

/** Reads a page of the events of a room that a user may receive. */
export async function readEventPage(
  logs: RoomLogs,
  { id, channel, definition }: Room,
  request: RoomsEventsInput,
  user: RoomUser,
): Promise<RoomEventPage> {
  const { limit, cursor, event = ANY_EVENT, order, afterSeq, lastEventId } = request;
  const names = [...narrow(new Set(event.split(",")), rightsIn(user, id).receive)];
  const [position] = cursor === undefined ? [] : decodeCursor<[number]>(cursor, ["number"]);
  const { log, epoch } = await channel.open();
  const lastSeq = log.committedSeq;
  const from = (request.epoch ?? epoch) === epoch ? (lastEventId ?? afterSeq ?? 0) : 0;
  const isNewestFirst = order === "newest";
  const { texts, stoppedAt } = await logs.select({
    logId: log.id,
    afterSeq: isNewestFirst ? from : (position ?? from),
    untilSeq: isNewestFirst && position !== undefined ? Math.min(position - 1, lastSeq) : lastSeq,
    ...withoutDroppable(names, definition),
    isNewestFirst,
    maxCount: limit,
    maxBytes: LIMITS.eventsPageBytes,
  });
  const items = texts.slice(0, logs.pageLength(texts)).map((json) => parseExact(json) as RoomEvent);
  const next = items.length < texts.length ? (items.at(-1)?.seq ?? null) : stoppedAt;
  return {
    items: user.restriction === undefined ? items : items.map(user.restriction.redact),
    nextCursor: next === null ? null : encodeCursor([next]),
    lastSeq,
    epoch,
  };
}

/** Selects the events with some names, except droppable ones. */
function withoutDroppable(names: readonly string[], room: RoomDefinition): { names: string[] } | { except: string[] } {
  const defined = room.events.map(({ name }) => name);
  const wantsAll = names.includes(ANY_EVENT);
  if (wantsAll && !isDroppable(room, ANY_EVENT)) return { except: defined.filter((name) => isDroppable(room, name)) };
  return { names: (wantsAll ? defined : names).filter((name) => !isDroppable(room, name)) };
}

/** Writes the events of a room to a stream, which opens only when the response is read. */
class StreamTransport implements Transport {
  readonly wire: Wire;
  #stream: EventStream | null = null;
  /** Notices from the time before. Events wait until the stream is open. */
  readonly #early: Buffer[] = [];

  constructor(wire: Wire) {
    this.wire = wire;
  }

  open(stream: EventStream): void {
    this.#stream = stream;
    for (const bytes of this.#early.splice(0)) this.write(bytes);
  }

  write(bytes: Buffer): void {
    if (this.#stream === null) {
      this.#early.push(bytes);
      return;
    }
    const text = bytes.toString("utf8");
    this.#stream.push(text);
    if (FINAL_EVENT.test(text)) void this.#stream.end();
  }

  flush(): void {
    // Nothing to do: `push` wakes the reader.
  }

  get isBehind(): boolean {
    return this.#stream?.isBehind ?? false;
  }

  async drained(): Promise<void> {
    await this.#stream?.drained();
  }
}

/**
 * Joins a room, and returns its server-sent events. The caller leaves the room when the response is closed.
 *
 * @throws RoomError before the response begins
 */
export async function streamRoom(
  { tenant, streams, access }: { tenant: TenantRooms; streams: EventStreams; access: OpenAccess },
  request: JoinRequest,
  { membership, http }: Call,
): Promise<AsyncGenerator<string>> {
  const user: MemberUser = { ...userOf(membership), roomsMoved: () => void http.end() };
  const transport = new StreamTransport(wireFor(user, SERVER_SENT));
  const client = tenant.connect(transport, user);
  const release = holdRoomAccess(access, { membership, expiresAt: null }, () => void http.end());
  const leave = () => {
    release();
    client.close();
  };
  if (http.closed.aborted) leave();
  else http.closed.addEventListener("abort", leave, { once: true });
  const joined = await client.join(request);
  return streams.openFrom(http, (stream) => ({
    join: () => transport.open(stream),
    async start() {
      void joined.start();
      return sse("room_joined", serializeRoomJoined(joinedMessage(joined, user)));
    },
    leave: () => undefined,
  }));
}
