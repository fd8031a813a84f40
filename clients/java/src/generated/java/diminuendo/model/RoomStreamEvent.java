// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** An event of a room's stream. */
@Variant(type = RoomJoined.class, field = "type", value = "room_joined")
@Variant(type = RoomEvent.class, field = "type", value = "room_event")
@Variant(type = RoomSynced.class, field = "type", value = "room_synced")
@Variant(type = RoomPresence.class, field = "type", value = "room_presence")
@Variant(type = RoomDeleted.class, field = "type", value = "room_deleted")
@Variant(type = ServerShutdown.class, field = "type", value = "server_shutdown")
@Variant(type = ErrorEvent.class, field = "type", value = "error")
public sealed interface RoomStreamEvent permits RoomJoined, RoomEvent, RoomSynced, RoomPresence, RoomDeleted, ServerShutdown, ErrorEvent, Unknown {
  /** Name of the variant in JSON. */
  String type();
}
