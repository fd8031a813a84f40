using Protocol;

namespace SocketIo;

/** ID of a room. */
scalar RoomId extends string;

/** An integer that is not negative. */
@minValue(0)
scalar Count extends safeint;

/** Names a room. */
model OfRoom {
  roomId: RoomId;
}

/** A room, without its people. */
model RoomDefinition {
  id: RoomId;

  /** Name for people. */
  name: string;

  /** Description for people. */
  description?: string;

  /** Maximum number of people in it. */
  maxSize?: Count;
}

/** A room as clients see it. */
model RoomInfo {
  ...RoomCreated;

  /** Number of people in it. */
  size: Count;
}

/** A person in a room. */
model Participant {
  /** ID of the user. */
  userId: string;

  /** Name shown to others. */
  name?: string;
}

/** A committed event, with its number in the room. */
model NumberedMessage {
  ...EventMessage;

  /** Number of the event in its room. */
  seq: Count;
}

/** Reason for which a room has rejected a request. */
@published
enum RoomErrorCode {
  /** The room does not exist, or the user may not see it. */
  ROOM_NOT_FOUND,

  /** The application or the room does not admit the user. */
  JOIN_DENIED,

  ROOM_FULL,

  /** The room does not define the event. */
  EVENT_NOT_ALLOWED,

  /** The data does not match the schema of the event, or the application has rejected it. */
  VALIDATION_FAILED,

  RATE_LIMITED,
  INVALID_REQUEST,
  ROOM_EXISTS,
  PERMISSION_DENIED,
}
