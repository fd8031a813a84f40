import type { Mutant } from "../mutant.ts";
import {
  changed,
  type MutantDescription,
  onAnswer,
  onClientFrame,
  onRequest,
  onServerFrame,
  replacedInBody,
  withoutHeader,
} from "../tamper.ts";

/** Creates a mutant that confirms events which it has to reject with an error code. */
function confirming(about: MutantDescription, code: string): Mutant {
  const sent = { type: "triggered", seq: 1, epoch: "one", ts: 1, duplicate: false };
  return onServerFrame(about, (frame) =>
    frame["messageType"] === "trigger" && frame["code"] === code
      ? [changed(sent, { ref: frame["ref"], roomId: frame["roomId"] })]
      : [frame],
  );
}

/** Creates a mutant that changes the body with which rooms are created, or that of another path. */
function creating(about: MutantDescription, from: string, to: string, path = "/api/v1/rooms"): Mutant {
  return onRequest(about, (request) => (request.path === path ? replacedInBody(request, from, to) : request));
}

/** Servers that violate the requirements for rooms. */
export const ROOM_MUTANTS: readonly Mutant[] = [
  onClientFrame({ name: "room-ignores-subscriptions", rule: "WS-ROOM-1", about: "Sends every event to everybody." }, (frame) => [
    frame["type"] === "subscribe_room" ? changed(frame, { events: ["*"] }) : frame,
  ]),
  onClientFrame({ name: "room-repeats-an-event", rule: "WS-ROOM-2", about: "Replays from the event at the cursor." }, (frame) => [
    frame["type"] === "join_room" && Number(frame["afterSeq"]) > 0 ? changed(frame, { afterSeq: Number(frame["afterSeq"]) - 1 }) : frame,
  ]),
  confirming({ name: "room-open-to-outsiders", rule: "WS-ROOM-3", about: "Takes events of those who have not joined." }, "FORBIDDEN"),
  confirming({ name: "room-skips-schemas", rule: "WS-ROOM-4", about: "Takes any data." }, "VALIDATION_FAILED"),
  onClientFrame({ name: "room-forgets-event-ids", rule: "WS-ROOM-5", about: "Delivers a repeated event again." }, (frame) => [
    frame["type"] === "trigger" ? changed(frame, { clientEventId: undefined }) : frame,
  ]),
  creating({ name: "room-has-no-capacity", rule: "WS-ROOM-6", about: "Admits more people than maxSize." }, '"maxSize":2', '"maxSize":9'),
  onServerFrame({ name: "room-reports-no-deletion", rule: "WS-ROOM-7", about: "Reports a deletion as an empty room." }, (frame) => [
    frame["type"] === "room_deleted" ? changed(frame, { type: "room_synced", seq: 0 }) : frame,
  ]),
  onClientFrame({ name: "room-inbox-of-others", rule: "WS-ROOM-8", about: "Lets everybody join an inbox." }, (frame) => [
    frame["type"] === "join_room" && frame["ref"] === "foreign" ? changed(frame, { roomId: "duel" }) : frame,
  ]),
  onServerFrame(
    { name: "room-agent-poses-as-user", rule: "WS-ROOM-AGENT-1", about: "Sends answers of agents in a user's name." },
    (frame) => [frame["type"] === "room_event" && frame["from"] === "agent:scripted" ? changed(frame, { from: "owner" }) : frame],
  ),
  onServerFrame({ name: "room-agent-answers-itself", rule: "WS-ROOM-AGENT-2", about: "Lets an agent answer its own event." }, (frame) =>
    frame["type"] === "room_event" && frame["from"] === "agent:scripted"
      ? [frame, changed(frame, { seq: Number(frame["seq"]) + 1 })]
      : [frame],
  ),
  creating(
    { name: "room-reserves-nothing", rule: "WS-ROOM-BACKEND-1", about: "Takes reserved events of everybody." },
    '"backendOnly":true',
    '"backendOnly":false',
  ),
  creating(
    { name: "room-drops-nothing", rule: "WS-ROOM-DROP-1", about: "Replays droppable events." },
    '"droppable":true',
    '"droppable":false',
  ),
  creating(
    { name: "room-agent-open-to-visitors", rule: "WS-ROOM-AGENT-3", about: "Lets visitors start any agent." },
    '"answerEvent"',
    '"visitors":{"maxTurnsPerDay":9},"answerEvent"',
  ),
  creating({ name: "room-always-public", rule: "REST-ROOM-1", about: "Shows private rooms to all members." }, '"private"', '"public"'),
  onAnswer(
    { name: "room-deleted-by-anybody", rule: "REST-ROOM-2", about: "Lets every member delete a room." },
    ({ method, path }, answer) =>
      method === "DELETE" && path.startsWith("/api/v1/rooms/") && answer.status === 403 ? { status: 204, headers: {}, body: "" } : answer,
  ),
  creating(
    { name: "room-token-allows-all", rule: "REST-VISITOR-1", about: "Lets visitors send any event." },
    '"message"',
    '"*"',
    "/api/v1/room-tokens",
  ),
  creating(
    { name: "room-token-stays-valid", rule: "REST-VISITOR-2", about: "Accepts revoked tokens." },
    '"eve"',
    '"other"',
    "/api/v1/room-tokens/revoke",
  ),
  onRequest({ name: "room-stream-starts-live", rule: "REST-ROOM-3", about: "Ignores Last-Event-ID." }, (request) =>
    request.path.startsWith("/api/v1/rooms/") ? withoutHeader(request, "last-event-id") : request,
  ),
];
