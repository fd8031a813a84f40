import "@typespec/http";
import "@diminuendo/typespec-protocol";

using Protocol;
using TypeSpec.Http;

/** A house with rooms in which guests talk, and a door at which staff stands. */
@service(#{ title: "Parlour" })
@server("http://127.0.0.1:7000", "The house on this machine")
@useAuth(BearerAuth)
@protocol(#{ name: "parlour", version: 1, supportedVersions: #[1], subprotocolPrefix: "parlour.v" })
namespace Parlour;

@sockets
enum Door {
  /** Guests talk here: one JSON object a frame. */
  front: "/talk",

  /** Staff works here, over JSON-RPC 2.0. */
  back: "/staff",
}

@permissions
enum Right {
  /** Say something. */
  say: "room:say",

  /** Give a room its subject. */
  lead: "room:lead",
}

@roles
enum Rank {
  @grants(Right.say, Right.lead) host,
  @grants(Right.say) guest,
  @grants listener,
}

@errorCodes
enum Fault {
  /** The frame is not JSON. */
  @httpStatus(400) @rpcCode(-32700) NOT_JSON,

  /** It breaks the rules of its type; `details` says where. */
  @httpStatus(400) @rpcCode(-32602) NOT_VALID,

  /** Nothing here has this name. */
  @httpStatus(404) @rpcCode(-32601) NOT_KNOWN,

  /** The caller may not do this. */
  @httpStatus(403) @rpcCode(-32003) NOT_ALLOWED,

  /** No such room. */
  @httpStatus(404) @rpcCode(-32004) NO_SUCH_ROOM,
}

@closeCodes
enum Farewell {
  /** The house closes for the night. */
  @reconnect(Reconnect.later) CLOSED: 4000,
}

@limits
enum Bound {
  /** Longest thing that can be said. */
  @unit("code points") lineLength: 20,
}

/** The name of a room. */
@minLength(1)
@maxLength(12)
@pattern("^\\p{L}+$", "must be letters")
scalar Room extends string;

/** Says who the guest is. */
@message
@chapter("Door")
@handledBy("front-door")
@reply(Entered)
@beforeAuthentication
@example(#{ type: "enter", ref: "1", rank: Rank.guest })
model Enter {
  ...Asked<"enter">;
  rank: Rank;
}

/** Says something to everyone in a room. */
@message
@chapter("Talk")
@handledBy("talk")
@reply(Heard)
@permission(Right.say)
@announces(Said, Topic.tenant)
@example(#{ type: "talk.say", room: "blue", line: "Good evening" })
model Say {
  ...Asked<"talk.say">;
  room: Room;

  @minLength(1)
  @maxLength(20)
  line: string;

  tone?: "plain" | "loud" = "plain";
}

/** Gives a room a subject, or takes it away. */
@message
@chapter("Talk")
@handledBy("talk")
@reply(Heard)
@permissionWhen("action", "give", Right.lead)
@permissionWhen("action", "take", Right.lead)
model Subject {
  ...Asked<"talk.subject">;
  room: Room;
  action: "give" | "take";

  @maxJsonBytes(64)
  subject?: Record<unknown>;
}

/** Fields common to all messages. */
model Asked<Type extends string> {
  type: Type;
  ref?: string;
}

/** The guest is in. */
@event
@chapter("Door")
@example(#{ type: "entered", ref: "1", rank: Rank.guest })
model Entered {
  ...Asked<"entered">;
  rank: Rank;
}

/** It was heard by so many. */
@event
@chapter("Talk")
model Heard {
  ...Asked<"heard">;
  ears: int32;
}

/** Somebody said something. */
@event
@chapter("Talk")
model Said {
  type: "said";
  room: Room;
  line: string;
  at: utcDateTime;
}

/** A message was rejected. */
@event
@chapter("Door")
model Refused {
  ...Asked<"refused">;
  ...Refusal;
}

/** Reason for a rejection. */
model Refusal {
  code: Fault;
  details?: Detail[];
}

/** A field that breaks a rule. */
model Detail {
  path: string;
  message: string;
}

/** Data of a JSON-RPC error. */
@published
model FaultData {
  ...Refusal;
}

/** Lists the rooms, or some of them. */
@rpcMethod("rooms/list")
@chapter("Rooms")
@returns(Rooms)
@access(Access.read)
@repeatable(Repeat.read)
@raises(Fault.NOT_VALID)
@example(#{ prefix: "b" })
model ListRooms {
  prefix?: Room;

  @minValue(1)
  @maxValue(50)
  limit?: int32 = 50;
}

/** Closes a room. */
@rpcMethod("rooms/close")
@chapter("Rooms")
@returns(Closed)
@access(Access.write)
@repeatable(Repeat.blind)
@raises(Fault.NOT_VALID, Fault.NO_SUCH_ROOM)
model CloseRoom {
  room: Room;
}

/** Says that the house is there. */
@rpcMethod("ping")
@chapter("House")
@returns(Pong)
@access(Access.none)
@repeatable(Repeat.read)
model Ping {}

@example(#{ items: #[#{ room: "blue", guests: 2, mark: null }] })
model Rooms {
  items: RoomInfo[];
}

/** A room as staff sees it. */
model RoomInfo {
  room: Room;
  guests: int32;

  /** Arbitrary JSON left by the last leader. */
  @jsonText
  mark: unknown;
}

model Closed {
  guests: int32;
}

model Pong {
  version: int32;
}

/** A room was closed. */
@rpcNotification("rooms/closed")
@chapter("Rooms")
model RoomClosed {
  room: Room;
}
