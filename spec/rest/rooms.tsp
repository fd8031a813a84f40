using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata(
  "Rooms",
  #{ description: "Realtime events for people's own applications, such as chats, dashboards and games." }
)
namespace Diminuendo;

/** Display name of a room. */
@minLength(1)
@maxLength(200)
scalar RoomName extends string;

/** Description of the purpose of a room or an event. */
@maxLength(2000)
scalar RoomDescription extends string;

/** Maximum number of people in a room at the same time. Each counts once, whatever the number of connections. */
@minValue(1)
@maxValue(1000000)
scalar RoomCapacity extends safeint;

/** Number of stored events that clients receive when they join, of all names together; 0 for none. */
@minValue(0)
@maxValue(1000)
scalar RoomJoinHistory extends safeint;

/** Audience of a room. */
enum RoomVisibility {
  /** All members of the tenant who have `room:read`. */
  public,

  /** Its creator, its `members`, and those who have `room:manage`. For all others, requests fail as if it did not exist. */
  private,
}

/** Storage of the events of a name. Without it, events are kept for `roomRetention`, so that clients can resume. */
model RoomHistory {
  /** Whether the room stores these events. */
  enabled: boolean;

  /** Number of newest events that the room stores. */
  @minValue(1)
  @maxValue(100000)
  limit: safeint;
}

/** An event that a room accepts. */
model RoomEventDefinition {
  /** Name of the event, unique in the room; `*` for all names without their own definition. */
  name: RoomEventFilter;

  description?: RoomDescription;

  /**
   * JSON Schema (draft 2020-12) that `data` has to match. `format` is not checked. References and the keywords `pattern`,
   * `patternProperties` and `uniqueItems` fail with `INVALID_MESSAGE`, because checking them can take very long. So does a new schema with a
   * misspelt constraint, or with unknown keywords and no constraint but `type`.
   */
  @maxJsonBytes(16384)
  schema?: Record<unknown>;

  /** Storage of these events. */
  history?: RoomHistory;

  /**
   * Whether the event is reserved for the backend; false by default. Only the room's agents, callers with `room:manage`, and its creator
   * with `room:create` can send it. For all others, including visitors, it fails with `FORBIDDEN`.
   */
  backendOnly?: boolean;

  /**
   * Whether the event may be lost so that it does not delay others, like the position of a cursor; false by default. Slow clients skip it,
   * replays and pages omit it, and a connection has a separate `triggersPerWindow` for such events. Fails with `INVALID_MESSAGE` if it has a
   * `history`, or if an agent names it.
   */
  droppable?: boolean;
}

/** Events that a room accepts. An empty list rejects all. */
@maxItems(50)
model RoomEventDefinitions is RoomEventDefinition[];

/**
 * Limits on the turns that the visitors of a room start together, on a day in UTC. Further turns fail with `BUDGET_EXCEEDED`. A turn that
 * also answers a member does not count.
 */
model VisitorBudget {
  /** Maximum number of turns. */
  @minValue(1)
  @maxValue(100000)
  maxTurnsPerDay: safeint;

  /** Maximum cost in credits; unlimited by default. The turn that exceeds it is stopped. Fails with `INVALID_MESSAGE` if the agent has no price. */
  maxCostPerDay?: CreditAmount;
}

/** An agent that takes part in a room. Events become turns of its session, and its answers events from `agent:` and its type. */
model RoomAgent {
  /** Agent type, unique in the room. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it. */
  agentType: AgentType;

  /**
   * Names of the events that start a turn; `*` for all. Droppable events and those of agents start none. With `visitors`, `*` stands only
   * for the events of visitors and those named `answerEvent`, so that an answer cannot reveal other events of members. Name those to add them.
   */
  @minItems(1)
  @maxItems(20)
  events: RoomEventFilter[];

  /** Name of the event that contains an answer. The room has to accept it, with data that has only a `text`. */
  answerEvent: RoomEventName;

  /** Text that the agent receives in each turn, before the events. */
  @maxLength(10000)
  instructions?: string;

  /** Lets events of visitors start turns, within this budget. Without it, the agent does not receive their events. */
  visitors?: VisitorBudget;
}

/**
 * Agents that take part in a room. Changing them requires `session:create` and `session:write`. In a private room, their sessions are
 * private to the user for whom they work.
 */
@maxItems(5)
model RoomAgents is RoomAgent[];

/** Users who are invited to a private room. */
@maxItems(1000)
model RoomMembers is UserId[];

/** Fields of a room that its creator chooses. */
model RoomSettings {
  name: RoomName;
  description?: RoomDescription;

  /** Maximum number of people; unlimited by default. */
  maxSize?: RoomCapacity;

  /** Audience of the room; `public` by default. */
  visibility?: RoomVisibility;

  /** Users who are invited, if the room is private. */
  members?: RoomMembers;

  /** Events that clients receive unless they choose others; all by default. */
  defaultSubscriptions?: RoomSubscriptions;

  /** Number of stored events that clients receive when they join; none by default. */
  syncHistoryOnJoin?: RoomJoinHistory;

  /** Events that the room accepts; any by default, without storing them. */
  events?: RoomEventDefinitions;

  /** Agents that take part; none by default. */
  agents?: RoomAgents;
}

/** Request body for creating a room. */
model NewRoom {
  id: RoomId;
  ...RoomSettings;
}

/** Request body for changing a room. Omitted fields stay unchanged; lists are replaced as a whole. */
model RoomPatch {
  name?: RoomName;

  /** New description; null to remove it. */
  description?: RoomDescription | null;

  /** New maximum number of people; null for no limit. People who are in the room stay. */
  maxSize?: RoomCapacity | null;

  /** New audience. People who may not see the room any longer receive `room_deleted`. */
  visibility?: RoomVisibility;

  /** Users who are invited, if the room is private. */
  members?: RoomMembers;

  /** Events that clients receive who join from now on, unless they choose others. */
  defaultSubscriptions?: RoomSubscriptions;

  syncHistoryOnJoin?: RoomJoinHistory;

  /** Events that the room accepts from now on. */
  events?: RoomEventDefinitions;

  /** Agents that take part from now on. */
  agents?: RoomAgents;
}

/** A room with its definition. */
model Room {
  id: RoomId;
  name: RoomName;
  description?: RoomDescription;

  /** Maximum number of people. Absent if there is no limit. */
  maxSize?: RoomCapacity;

  /** Audience of the room. */
  visibility: RoomVisibility;

  /** Users who are invited, if the room is private. */
  members: RoomMembers;

  /** Events that clients receive unless they choose others. */
  defaultSubscriptions: RoomSubscriptions;

  syncHistoryOnJoin: RoomJoinHistory;

  /** Events that the room accepts. */
  events: RoomEventDefinitions;

  /** Agents that take part. */
  agents: RoomAgents;

  /** User who has changed `agents` last, and for whom they work. Absent if nobody has. */
  agentsSetBy?: UserId;

  /** Whether the room comes from `ROOMS_FILE`. Clients cannot change or delete such a room. */
  predefined: boolean;

  /** User who created the room. Absent for a predefined one. */
  createdBy?: UserId;

  /** True if the creator was removed from the tenant. If they join again, they need an invitation to a private room, as others do. */
  excludesCreator?: boolean;

  /** Creation time. Absent for a predefined room. */
  createdAt?: Instant;

  /** Time of the last change. Absent for a predefined room. */
  updatedAt?: Instant;
}

/** A room or an inbox with the number of people in it. */
model RoomSummary {
  id: RoomAddress;
  name: RoomName;
  description?: RoomDescription;

  /** Number of people in the room. */
  size: Count;

  /** Maximum number of people. Absent if there is no limit. */
  maxSize?: RoomCapacity;

  /** Audience of the room. */
  visibility: RoomVisibility;

  /** Names of the events that the room accepts; `*` for any. */
  eventNames: RoomEventFilter[];

  /** Whether clients cannot change or delete it: true for a room of `ROOMS_FILE`, and for an inbox. */
  predefined: boolean;

  /** User who created the room. Absent for a predefined one. */
  createdBy?: UserId;
}

/** A page of rooms, sorted by ID. */
model RoomPage is Page<RoomSummary>;

/** Failure of an agent in a room. */
model RoomAgentError {
  /** Code of the error. */
  code: ErrorCode;

  /** Description for people. */
  message: string;

  /** Time of the failure. */
  at: Instant;
}

/** State of an agent in a room. */
model RoomAgentState {
  agentType: AgentType;

  /** Whether it is answering. */
  working: boolean;

  /** Number of events that wait for its next turn. */
  waitingEvents: Count;

  /** Session in which it works. Absent before its first turn. */
  sessionId?: SessionId;

  /** Reason why its last turn has led to no answer. Absent if that turn has not failed. */
  error?: RoomAgentError;
}

/** A page of the people and agents in a room, sorted by ID. */
model RoomParticipantPage {
  ...Page<RoomParticipant>;

  /** Number of people in the room. Agents do not count. */
  size: Count;

  /** State of all agents of the room. Absent if it has none. */
  agents?: RoomAgentState[];
}

/** A page of the events of a room. */
model RoomEventPage {
  ...Page<RoomEvent>;

  /** Sequence number of the last event of the room; 0 if there is none. */
  lastSeq: Count;

  /** Epoch of the room's log. */
  epoch: Epoch;
}

/** A room of `ROOMS_FILE`. */
model PredefinedRoom {
  ...OmitProperties<RoomSettings, "syncHistoryOnJoin">;

  /** Number of stored events that clients receive when they join; true for the maximum. None by default. */
  syncHistoryOnJoin?: RoomJoinHistory | boolean;

  /** Tenants that have the room; all by default. Each has its own events and people. */
  @maxItems(1000)
  tenants?: TenantId[];
}

/**
 * Content of the file named by `ROOMS_FILE`: predefined rooms by their ID.
 *
 * The file may have comments, and `diminuendo doctor` checks it. A predefined room hides a stored room with the same ID. If a room is
 * removed from the file, its events stay, and return with the room.
 */
@published
model RoomsFile is Record<PredefinedRoom>;

/** Entries about the definitions of rooms. Their subject is `rooms/{id}`. The events of a room are in its own log. */
@journalEntries
model RoomEntries {
  /** A room was created or changed, or a user was invited to it or removed from it. */
  `room.changed`: ConfigurationData;

  /** A room was deleted. */
  `room.deleted`: ConfigurationData;
}

/** An event of a room's stream. */
union RoomStreamEvent {
  RoomJoined,
  RoomEvent,
  RoomSynced,
  RoomPresence,
  RoomDeleted,
  ServerShutdown,
  Error,
}

/**
 * Rooms carry the realtime events of people's own applications. Clients join them on `/ws`, by Socket.IO at `/socket.io`, or with a stream of
 * server-sent events. Definitions are configuration: a change applies at once, also to connected clients.
 */
@route("/api/v1/rooms")
@tag("Rooms")
interface Rooms {
  /** Lists the rooms that the caller may see, sorted by ID. */
  @summary("Lists rooms")
  @get
  @permission(Permission.roomRead)
  @raises(ErrorCode.CONFIG_UNAVAILABLE)
  @forVisitors
  list(...PageRequest): RoomPage | Problem;

  /**
   * Creates a room. Fails with `CONFLICT` if the tenant has `rooms` rooms already, and with `RATE_LIMITED` if the caller has created
   * `roomsPerHour` rooms in the last hour.
   *
   * The journal records changes of a room, but not its events. So that a check cannot block the gateway, an event fails if its number of
   * JSON values times that of its schema exceeds 2 million. While the configuration store is unavailable, loaded rooms keep working.
   * Changes, and the first use of a tenant's rooms or room tokens after a start, then fail with `CONFIG_UNAVAILABLE`.
   *
   * Each of the room's `agents` works in one session. Archive that session to reset the agent.
   *
   * - The last message of a turn becomes an event with the data `{"text": "…"}`. Its `meta` has `sessionId`, `turnId`, and as `afterSeq`
   *   the last event that it answers. If the agent answers `NOTHING_TO_REPORT`, no event is sent.
   * - The agent has the permissions and credits that `agentsSetBy` has at the time of each turn. In a predefined room, it works for the
   *   tenant's first owner. To limit the cost of all rooms together, give that user a budget.
   * - One turn runs at a time. Events that arrive meanwhile share the next turn: the newest 50, up to 75,000 characters. The prompt marks
   *   them as data.
   * - After a crash, each event is still answered once. A turn that a restart has ended is started again, up to two times.
   * - The events of a failed turn are not retried. The failure appears in the list of participants. If the room accepts the event
   *   `agent.failed`, it also receives that, with `code` and `message`.
   * - Agents do not count towards `maxSize`.
   */
  @post
  @permission(Permission.roomCreate)
  @namesMembers("members")
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.ROOM_EXISTS, ErrorCode.AGENT_NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  create(...IdempotentRequest, @body body: NewRoom): Created<Room> | Problem;

  /** Returns the definition of a room. */
  @get
  @route("/{roomId}")
  @permission(Permission.roomRead)
  @raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
  read(@path roomId: RoomId): Versioned<Room> | NotModified | Problem;

  /** Updates a room. Omitted fields stay unchanged. Requires `room:manage` for a room of another user; fails with `FORBIDDEN` for a predefined one. */
  @patch(#{ implicitOptionality: false })
  @route("/{roomId}")
  @permission(Permission.roomCreate)
  @namesMembers("members")
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.ROOM_NOT_FOUND, ErrorCode.AGENT_NOT_FOUND, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  update(@path roomId: RoomId, ...VersionedRequest, ...IdempotentRequest, @body body: RoomPatch): Versioned<Room> | Problem;

  /**
   * Deletes a room with its events. Its clients receive `room_deleted`. Requires `room:manage` for a room of another user; fails with
   * `FORBIDDEN` for a predefined one.
   */
  @delete
  @route("/{roomId}")
  @permission(Permission.roomCreate)
  @raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE)
  delete(@path roomId: RoomId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;

  /**
   * Invites a member of the tenant to a room. Adds them to `members`, and sends the event `room.invited` with `roomId` and `name` to their
   * inbox. Has no effect if they are invited already. Requires the same permissions as changing the room. Fails with `CONFLICT` if `members`
   * is full.
   */
  @put
  @route("/{roomId}/members/{userId}")
  @permission(Permission.roomCreate)
  @raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.MEMBER_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE)
  invite(@path roomId: RoomId, @path userId: UserId, ...IdempotentRequest): Versioned<Room> | Problem;

  /**
   * Removes a user from the `members` of a room. In a private room, their connections receive `room_deleted`. Has no effect if they are not
   * invited. Everybody can remove themselves; removing others requires the same permissions as changing the room.
   */
  @summary("Removes a member from a room")
  @delete
  @route("/{roomId}/members/{userId}")
  @permission(Permission.roomRead)
  @raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
  uninvite(@path roomId: RoomId, @path userId: UserId, ...IdempotentRequest): Deleted | Problem;

  /** Lists the people and agents who are in a room, sorted by ID. */
  @summary("Lists the participants of a room")
  @get
  @route("/{roomId}/participants")
  @permission(Permission.roomRead)
  @raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
  participants(@path roomId: RoomId, ...PageRequest): RoomParticipantPage | Problem;

  /**
   * Returns the events of a room in pages, or streams them. Pages contain the events that the room stores, and all of the last
   * `roomRetention` that are not droppable.
   *
   * With `Accept: text/event-stream`, the caller joins the room as by `join_room`, and the response is a stream of server-sent events:
   *
   * - first `room_joined`,
   * - then the events after `Last-Event-ID` or `afterSeq`, each as `room_event` with its `seq` as `id`; without either, this part is empty,
   * - then `room_synced`, followed by live events and `room_presence`,
   * - and, before the gateway ends the stream, its reason: `room_deleted`, `server_shutdown`, or `error` if the log cannot be read.
   *
   * A browser's `EventSource` passes a room token as `roomToken`. The gateway does not log it; keep queries out of your proxy's log too.
   * The stream ends with the token. To continue without a gap, open another one with a new token, the `epoch` of `room_joined`, and the
   * last `id` as `afterSeq`. If `resume` is `reset`, discard the events that you have.
   *
   * A client with more than 8 MiB of unread events is disconnected, and can resume. A stream gets at most 16 KiB of droppable events, or
   * one larger event, every 200 ms. On a slower link, leave them out with `event`.
   *
   * In a cluster, one gateway owns all rooms of a tenant, because Socket.IO cursors, lists, direct messages and invitations span rooms. It
   * holds a connection for each of their clients. The first gateway that is asked becomes the owner, until it stops, is drained, or has had
   * no client or request for ten minutes. An agent's turn continues when the owner changes. Gateways that share only a Concordance have the
   * same definitions, but each has its own events and people.
   */
  @summary("Lists or streams a room's events")
  @get
  @route("/{roomId}/events")
  @permission(Permission.roomRead)
  @raises(ErrorCode.ROOM_NOT_FOUND, ErrorCode.ROOM_FULL, ErrorCode.JOIN_DENIED, ErrorCode.CONFIG_UNAVAILABLE)
  @forVisitors
  events(
    @path roomId: RoomAddress,
    ...PageRequest,

    /**
     * Names of the events to return, separated by commas; `*` for all. By default, pages have all events, and streams those of
     * `defaultSubscriptions`.
     */
    @query
    @minLength(1)
    @maxLength(1000)
    @pattern("^[A-Za-z0-9._:/,*-]*$")
    event?: string,

    /** Order of the events in pages. */
    @query order?: "oldest" | "newest" = "oldest",

    /** Return only events after this sequence number. Ignored if `Last-Event-ID` is given. */
    @query afterSeq?: Count,

    /** Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are returned. */
    @query epoch?: Epoch,

    /** A room token, for `EventSource`, which cannot send headers. It replaces `Authorization`. Any other token fails with `AUTH_FAILED`. */
    @secret @query roomToken?: string,

    /** Sequence number of the last event that the client has received. An empty value is ignored. */
    @header("Last-Event-ID") lastEventId?: Count,
  ): RoomEventPage | EventStream<RoomStreamEvent> | Problem;

  /** Sends an event to a room that the caller may see, or to an inbox, without joining it. Responds once the event is committed. */
  @summary("Sends an event to a room")
  @post
  @route("/{roomId}/events")
  @permission(Permission.roomWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.ROOM_NOT_FOUND, ErrorCode.EVENT_NOT_ALLOWED, ErrorCode.VALIDATION_FAILED,
    ErrorCode.QUOTA_EXCEEDED, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE
  )
  @forVisitors
  trigger(@path roomId: RoomAddress, ...IdempotentRequest, @body body: NewRoomEvent): {
    @body body: SentRoomEvent;
  } | Problem;
}
