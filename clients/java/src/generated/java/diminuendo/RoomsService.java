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
    return caller.fetch(Room.class, new Call("PATCH", "/api/v1/rooms/{roomId}", Call.Mode.PLAIN, options, 200).path("roomId", roomId).json(body));
  }

  /**
   * Deletes a room with its events. Its clients receive {@code room_deleted}. Requires {@code room:manage} for a room of another user; fails with
   * {@code FORBIDDEN} for a predefined one.
   * <p><code>DELETE /api/v1/rooms/{roomId}</code>. Requires {@code room:create}.
   */
  public void delete(String roomId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/rooms/{roomId}", Call.Mode.PLAIN, options, 204).path("roomId", roomId));
  }

  /**
   * Invites a member of the tenant to a room. Adds them to {@code members}, and sends the event {@code room.invited} with {@code roomId} and {@code name} to their
   * inbox. Has no effect if they are invited already. Requires the same permissions as changing the room. Fails with {@code CONFLICT} if {@code members}
   * is full.
   * <p><code>PUT /api/v1/rooms/{roomId}/members/{userId}</code>. Requires {@code room:create}.
   */
  public Room invite(String roomId, String userId, CallOption... options) {
    return caller.fetch(Room.class, new Call("PUT", "/api/v1/rooms/{roomId}/members/{userId}", Call.Mode.PLAIN, options, 200).path("roomId", roomId).path("userId", userId));
  }

  /**
   * Removes a user from the {@code members} of a room. In a private room, their connections receive {@code room_deleted}. Has no effect if they are not
   * invited. Everybody can remove themselves; removing others requires the same permissions as changing the room.
   * <p><code>DELETE /api/v1/rooms/{roomId}/members/{userId}</code>. Requires {@code room:read}.
   */
  public void uninvite(String roomId, String userId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/rooms/{roomId}/members/{userId}", Call.Mode.PLAIN, options, 204).path("roomId", roomId).path("userId", userId));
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
