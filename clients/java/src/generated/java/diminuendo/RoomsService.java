// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#rooms}. */
public final class RoomsService {
  private final Caller caller;

  RoomsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the rooms that the caller may see, sorted by ID.
   * <p>{@code GET /api/v1/rooms}. Requires {@code room:read}.
   */
  public RoomPage list(RoomsListParams params, CallOption... options) {
    return caller.fetch(RoomPage.class, new Call("GET", "/api/v1/rooms", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the rooms that the caller may see, sorted by ID.
   * <p>{@code GET /api/v1/rooms}. Requires {@code room:read}.
   */
  public RoomPage list(CallOption... options) {
    return caller.fetch(RoomPage.class, new Call("GET", "/api/v1/rooms", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/rooms}, and loads the pages on demand. */
  public Items<RoomSummary> listAll(RoomsListParams params, CallOption... options) {
    return new Items<>(caller, RoomSummary.class, () -> new Call("GET", "/api/v1/rooms", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/rooms}, and loads the pages on demand. */
  public Items<RoomSummary> listAll(CallOption... options) {
    return new Items<>(caller, RoomSummary.class, () -> new Call("GET", "/api/v1/rooms", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Creates a room. Fails with {@code CONFLICT} if the tenant has {@code rooms} rooms already, and with {@code RATE_LIMITED} if the caller has created
   * {@code roomsPerHour} rooms in the last hour.
   * <p>The journal records changes of a room, but not its events. So that a check cannot block the gateway, an event fails if its number of
   * JSON values times that of its schema exceeds 2 million. While the configuration store is unavailable, loaded rooms keep working.
   * Changes, and the first use of a tenant's rooms or room tokens after a start, then fail with {@code CONFIG_UNAVAILABLE}.
   * <p>Each of the room's {@code agents} works in one session. Archive that session to reset the agent.
   * <ul>
   * <li>The last message of a turn becomes an event with the data <code>{"text": "…"}</code>. Its {@code meta} has {@code sessionId}, {@code turnId}, and as {@code afterSeq} the last event that it answers. If the agent answers {@code NOTHING_TO_REPORT}, no event is sent.
   * <li>The agent has the permissions and credits that {@code agentsSetBy} has at the time of each turn. In a predefined room, it works for the tenant's first owner. To limit the cost of all rooms together, give that user a budget.
   * <li>One turn runs at a time. Events that arrive meanwhile share the next turn: the newest 50, up to 75,000 characters. The prompt marks them as data.
   * <li>After a crash, each event is still answered once. A turn that a restart has ended is started again, up to two times.
   * <li>The events of a failed turn are not retried. The failure appears in the list of participants. If the room accepts the event {@code agent.failed}, it also receives that, with {@code code} and {@code message}.
   * <li>Agents do not count towards {@code maxSize}.
   * </ul>
   * <p>{@code POST /api/v1/rooms}. Requires {@code room:create}.
   */
  public Room create(NewRoom body, CallOption... options) {
    return caller.fetch(Room.class, new Call("POST", "/api/v1/rooms", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns the definition of a room.
   * <p><code>GET /api/v1/rooms/{roomId}</code>. Requires {@code room:read}.
   */
  public Room read(String roomId, CallOption... options) {
    return caller.fetch(Room.class, new Call("GET", "/api/v1/rooms/{roomId}", Call.Mode.PLAIN, options, 200).path("roomId", roomId));
  }

  /**
   * Updates a room. Omitted fields stay unchanged. Requires {@code room:manage} for a room of another user; fails with {@code FORBIDDEN} for a predefined one.
   * <p><code>PATCH /api/v1/rooms/{roomId}</code>. Requires {@code room:create}.
   */
  public Room update(String roomId, RoomPatch body, CallOption... options) {
    return caller.fetch(Room.class, new Call("PATCH", "/api/v1/rooms/{roomId}", Call.Mode.KEYED, options, 200).path("roomId", roomId).json(body));
  }

  /**
   * Deletes a room with its events. Its clients receive {@code room_deleted}. Requires {@code room:manage} for a room of another user; fails with
   * {@code FORBIDDEN} for a predefined one.
   * <p><code>DELETE /api/v1/rooms/{roomId}</code>. Requires {@code room:create}.
   */
  public void delete(String roomId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/rooms/{roomId}", Call.Mode.KEYED, options, 204).path("roomId", roomId));
  }

  /**
   * Invites a member of the tenant to a room. Adds them to {@code members}, and sends the event {@code room.invited} with {@code roomId} and {@code name} to their
   * inbox. Has no effect if they are invited already. Requires the same permissions as changing the room. Fails with {@code CONFLICT} if {@code members}
   * is full.
   * <p><code>PUT /api/v1/rooms/{roomId}/members/{userId}</code>. Requires {@code room:create}.
   */
  public Room invite(String roomId, String userId, CallOption... options) {
    return caller.fetch(Room.class, new Call("PUT", "/api/v1/rooms/{roomId}/members/{userId}", Call.Mode.KEYED, options, 200).path("roomId", roomId).path("userId", userId));
  }

  /**
   * Removes a user from the {@code members} of a room. In a private room, their connections receive {@code room_deleted}. Has no effect if they are not
   * invited. Everybody can remove themselves; removing others requires the same permissions as changing the room.
   * <p><code>DELETE /api/v1/rooms/{roomId}/members/{userId}</code>. Requires {@code room:read}.
   */
  public void uninvite(String roomId, String userId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/rooms/{roomId}/members/{userId}", Call.Mode.KEYED, options, 204).path("roomId", roomId).path("userId", userId));
  }

  /**
   * Lists the people and agents who are in a room, sorted by ID.
   * <p><code>GET /api/v1/rooms/{roomId}/participants</code>. Requires {@code room:read}.
   */
  public RoomParticipantPage participants(String roomId, RoomsParticipantsParams params, CallOption... options) {
    return caller.fetch(RoomParticipantPage.class, new Call("GET", "/api/v1/rooms/{roomId}/participants", Call.Mode.PLAIN, options, 200).path("roomId", roomId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the people and agents who are in a room, sorted by ID.
   * <p><code>GET /api/v1/rooms/{roomId}/participants</code>. Requires {@code room:read}.
   */
  public RoomParticipantPage participants(String roomId, CallOption... options) {
    return caller.fetch(RoomParticipantPage.class, new Call("GET", "/api/v1/rooms/{roomId}/participants", Call.Mode.PLAIN, options, 200).path("roomId", roomId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/rooms/{roomId}/participants</code>, and loads the pages on demand. */
  public Items<RoomParticipant> participantsAll(String roomId, RoomsParticipantsParams params, CallOption... options) {
    return new Items<>(caller, RoomParticipant.class, () -> new Call("GET", "/api/v1/rooms/{roomId}/participants", Call.Mode.PLAIN, options, 200).path("roomId", roomId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/rooms/{roomId}/participants</code>, and loads the pages on demand. */
  public Items<RoomParticipant> participantsAll(String roomId, CallOption... options) {
    return new Items<>(caller, RoomParticipant.class, () -> new Call("GET", "/api/v1/rooms/{roomId}/participants", Call.Mode.PLAIN, options, 200).path("roomId", roomId));
  }

  /**
   * Returns the events of a room in pages, or streams them. Pages contain the events that the room stores, and all of the last
   * {@code roomRetention} that are not droppable.
   * <p>With {@code Accept: text/event-stream}, the caller joins the room as by {@code join_room}, and the response is a stream of server-sent events:
   * <ul>
   * <li>first {@code room_joined},
   * <li>then the events after {@code Last-Event-ID} or {@code afterSeq}, each as {@code room_event} with its {@code seq} as {@code id}; without either, this part is empty,
   * <li>then {@code room_synced}, followed by live events and {@code room_presence},
   * <li>and, before the gateway ends the stream, its reason: {@code room_deleted}, {@code server_shutdown}, or {@code error} if the log cannot be read.
   * </ul>
   * <p>A browser's {@code EventSource} passes a room token as {@code roomToken}. The gateway does not log it; keep queries out of your proxy's log too.
   * The stream ends with the token. To continue without a gap, open another one with a new token, the {@code epoch} of {@code room_joined}, and the
   * last {@code id} as {@code afterSeq}. If {@code resume} is {@code reset}, discard the events that you have.
   * <p>A client with more than 8 MiB of unread events is disconnected, and can resume. A stream gets at most 16 KiB of droppable events, or
   * one larger event, every 200 ms. On a slower link, leave them out with {@code event}.
   * <p>In a cluster, one gateway owns all rooms of a tenant, because Socket.IO cursors, lists, direct messages and invitations span rooms. It
   * holds a connection for each of their clients. The first gateway that is asked becomes the owner, until it stops, is drained, or has had
   * no client or request for ten minutes. An agent's turn continues when the owner changes. Gateways that share only a Concordance have the
   * same definitions, but each has its own events and people.
   * <p><code>GET /api/v1/rooms/{roomId}/events</code>. Requires {@code room:read}.
   */
  public RoomEventPage events(String roomId, RoomsEventsParams params, CallOption... options) {
    return caller.fetch(RoomEventPage.class, new Call("GET", "/api/v1/rooms/{roomId}/events", Call.Mode.PLAIN, options, 200).path("roomId", roomId).query("limit", params.limit()).query("cursor", params.cursor()).query("event", params.event()).query("order", params.order()).query("afterSeq", params.afterSeq()).query("epoch", params.epoch()).query("roomToken", params.roomToken()));
  }

  /**
   * Returns the events of a room in pages, or streams them. Pages contain the events that the room stores, and all of the last
   * {@code roomRetention} that are not droppable.
   * <p>With {@code Accept: text/event-stream}, the caller joins the room as by {@code join_room}, and the response is a stream of server-sent events:
   * <ul>
   * <li>first {@code room_joined},
   * <li>then the events after {@code Last-Event-ID} or {@code afterSeq}, each as {@code room_event} with its {@code seq} as {@code id}; without either, this part is empty,
   * <li>then {@code room_synced}, followed by live events and {@code room_presence},
   * <li>and, before the gateway ends the stream, its reason: {@code room_deleted}, {@code server_shutdown}, or {@code error} if the log cannot be read.
   * </ul>
   * <p>A browser's {@code EventSource} passes a room token as {@code roomToken}. The gateway does not log it; keep queries out of your proxy's log too.
   * The stream ends with the token. To continue without a gap, open another one with a new token, the {@code epoch} of {@code room_joined}, and the
   * last {@code id} as {@code afterSeq}. If {@code resume} is {@code reset}, discard the events that you have.
   * <p>A client with more than 8 MiB of unread events is disconnected, and can resume. A stream gets at most 16 KiB of droppable events, or
   * one larger event, every 200 ms. On a slower link, leave them out with {@code event}.
   * <p>In a cluster, one gateway owns all rooms of a tenant, because Socket.IO cursors, lists, direct messages and invitations span rooms. It
   * holds a connection for each of their clients. The first gateway that is asked becomes the owner, until it stops, is drained, or has had
   * no client or request for ten minutes. An agent's turn continues when the owner changes. Gateways that share only a Concordance have the
   * same definitions, but each has its own events and people.
   * <p><code>GET /api/v1/rooms/{roomId}/events</code>. Requires {@code room:read}.
   */
  public RoomEventPage events(String roomId, CallOption... options) {
    return caller.fetch(RoomEventPage.class, new Call("GET", "/api/v1/rooms/{roomId}/events", Call.Mode.PLAIN, options, 200).path("roomId", roomId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/rooms/{roomId}/events</code>, and loads the pages on demand. */
  public Items<RoomEvent> eventsAll(String roomId, RoomsEventsParams params, CallOption... options) {
    return new Items<>(caller, RoomEvent.class, () -> new Call("GET", "/api/v1/rooms/{roomId}/events", Call.Mode.PLAIN, options, 200).path("roomId", roomId).query("limit", params.limit()).query("cursor", params.cursor()).query("event", params.event()).query("order", params.order()).query("afterSeq", params.afterSeq()).query("epoch", params.epoch()).query("roomToken", params.roomToken()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/rooms/{roomId}/events</code>, and loads the pages on demand. */
  public Items<RoomEvent> eventsAll(String roomId, CallOption... options) {
    return new Items<>(caller, RoomEvent.class, () -> new Call("GET", "/api/v1/rooms/{roomId}/events", Call.Mode.PLAIN, options, 200).path("roomId", roomId));
  }

  /** Follows the server-sent events of <code>GET /api/v1/rooms/{roomId}/events</code>. After a lost connection, it reconnects and resumes. */
  public EventStream<RoomStreamEvent> eventsStream(String roomId, RoomsEventsStreamParams params, CallOption... options) {
    return caller.follow(RoomStreamEvent.class, new Call("GET", "/api/v1/rooms/{roomId}/events", Call.Mode.PLAIN, options, 200).path("roomId", roomId).query("event", params.event()).query("order", params.order()).query("afterSeq", params.afterSeq()).query("epoch", params.epoch()).query("roomToken", params.roomToken()).header("last-event-id", params.lastEventId()));
  }

  /** Follows the server-sent events of <code>GET /api/v1/rooms/{roomId}/events</code>. After a lost connection, it reconnects and resumes. */
  public EventStream<RoomStreamEvent> eventsStream(String roomId, CallOption... options) {
    return caller.follow(RoomStreamEvent.class, new Call("GET", "/api/v1/rooms/{roomId}/events", Call.Mode.PLAIN, options, 200).path("roomId", roomId));
  }

  /**
   * Sends an event to a room that the caller may see, or to an inbox, without joining it. Responds once the event is committed.
   * <p><code>POST /api/v1/rooms/{roomId}/events</code>. Requires {@code room:write}.
   */
  public SentRoomEvent trigger(String roomId, NewRoomEvent body, CallOption... options) {
    return caller.fetch(SentRoomEvent.class, new Call("POST", "/api/v1/rooms/{roomId}/events", Call.Mode.KEYED, options, 200).path("roomId", roomId).json(body));
  }
}
