import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RoomsEventsInput } from "../../../generated/gateway/operations.ts";
import type { RoomEvent, RoomEventPage } from "../../../generated/gateway/types.ts";
import { ANY_EVENT } from "../../../packages/rooms/src/core/definitions.ts";
import type { Room } from "../../../packages/rooms/src/core/room.ts";
import { decodeCursor, encodeCursor } from "../../core/request/cursor.ts";
import type { RoomLogs } from "./room-logs.ts";

/** Reads a page of the events of a room. */
export async function readEventPage(logs: RoomLogs, { channel }: Room, request: RoomsEventsInput): Promise<RoomEventPage> {
  const { limit, cursor, event = ANY_EVENT, order, afterSeq, lastEventId } = request;
  const names = event.split(",");
  const [position] = cursor === undefined ? [] : decodeCursor<[number]>(cursor, ["number"]);
  const { log, epoch } = await channel.open();
  const lastSeq = log.committedSeq;
  const from = (request.epoch ?? epoch) === epoch ? (lastEventId ?? afterSeq ?? 0) : 0;
  const isNewestFirst = order === "newest";
  const { texts, stoppedAt } = await logs.select({
    logId: log.id,
    afterSeq: isNewestFirst ? from : (position ?? from),
    untilSeq: isNewestFirst && position !== undefined ? Math.min(position - 1, lastSeq) : lastSeq,
    ...(names.includes(ANY_EVENT) ? {} : { names }),
    isNewestFirst,
    maxCount: limit,
    maxBytes: LIMITS.eventsPageBytes,
  });
  const items = texts.slice(0, logs.pageLength(texts)).map((json) => JSON.parse(json) as RoomEvent);
  const next = items.length < texts.length ? (items.at(-1)?.seq ?? null) : stoppedAt;
  return { items, nextCursor: next === null ? null : encodeCursor([next]), lastSeq, epoch };
}
