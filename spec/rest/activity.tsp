using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** A page of the tenant's sessions at work, in the order of their IDs. */
model ActivityPage is Page<SessionActivity>;

/** An event of the stream of all sessions' activity. */
union ActivityStreamEvent {
  SessionActivity,
  ActivitySynced,
  SessionCreated,
  SessionUpdated,
  SessionArchived,
  SessionUnarchived,
  SessionDeleted,
  MemberUpdated,
  ServerShutdown,
  Error,
}

@route("/api/v1/activity")
@tag("Sessions")
interface Activity {
  /**
   * Lists the sessions at work, with the questions and permission requests that wait for an answer, or streams the activity of all
   * sessions. At work are sessions whose turn is running, queued, or was interrupted by the end of the gateway, and those with work in
   * the background or a pause.
   * `POST /api/v1/sessions/{sessionId}/answers` answers a request.
   *
   * With `Accept: text/event-stream`, the response is a stream of server-sent events: the same as after the message
   * `watch_sessions` on `/ws`, and the announcements to the tenant, such as `session_created`. Each stream begins with the current
   * state, so its events have no `id`.
   */
  @summary("Lists or streams active sessions")
  @get
  @permission(Permission.sessionRead)
  list(
    ...PageRequest,

    /** If true, the page contains only sessions that wait for an answer. Ignored for streams. */
    @query waiting?: boolean = false,

    /** Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. */
    @query
    @minValue(0)
    @maxValue(200)
    recent?: safeint = 50,
  ): ActivityPage | EventStream<ActivityStreamEvent> | Problem;
}
