// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** An event of the stream of all sessions' activity. */
@Variant(type = SessionActivity.class, field = "type", value = "session_activity")
@Variant(type = ActivitySynced.class, field = "type", value = "activity_synced")
@Variant(type = SessionCreated.class, field = "type", value = "session_created")
@Variant(type = SessionUpdated.class, field = "type", value = "session_updated")
@Variant(type = SessionArchived.class, field = "type", value = "session_archived")
@Variant(type = SessionUnarchived.class, field = "type", value = "session_unarchived")
@Variant(type = SessionDeleted.class, field = "type", value = "session_deleted")
@Variant(type = MemberUpdated.class, field = "type", value = "member_updated")
@Variant(type = ServerShutdown.class, field = "type", value = "server_shutdown")
@Variant(type = ErrorEvent.class, field = "type", value = "error")
public sealed interface ActivityStreamEvent permits SessionActivity, ActivitySynced, SessionCreated, SessionUpdated, SessionArchived, SessionUnarchived, SessionDeleted, MemberUpdated, ServerShutdown, ErrorEvent, Unknown {
  /** Name of the variant in JSON. */
  String type();
}
