// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#activity}. */
public final class ActivityService {
  private final Caller caller;

  ActivityService(Caller caller) { this.caller = caller; }

  /**
   * Lists the sessions at work, with the questions and permission requests that wait for an answer, or streams the activity of all
   * sessions. At work are sessions whose turn is running, queued, or was interrupted by the end of the gateway, and those with work in
   * the background or a pause.
   * <code>POST /api/v1/sessions/{sessionId}/answers</code> answers a request.
   * <p>With {@code Accept: text/event-stream}, the response is a stream of server-sent events: the same as after the message
   * {@code watch_sessions} on {@code /ws}, and the announcements to the tenant, such as {@code session_created}. Each stream begins with the current
   * state, so its events have no {@code id}.
   * <p>{@code GET /api/v1/activity}. Requires {@code session:read}.
   */
  public ActivityPage list(ActivityListParams params, CallOption... options) {
    return caller.fetch(ActivityPage.class, new Call("GET", "/api/v1/activity", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("waiting", params.waiting()).query("recent", params.recent()));
  }

  /**
   * Lists the sessions at work, with the questions and permission requests that wait for an answer, or streams the activity of all
   * sessions. At work are sessions whose turn is running, queued, or was interrupted by the end of the gateway, and those with work in
   * the background or a pause.
   * <code>POST /api/v1/sessions/{sessionId}/answers</code> answers a request.
   * <p>With {@code Accept: text/event-stream}, the response is a stream of server-sent events: the same as after the message
   * {@code watch_sessions} on {@code /ws}, and the announcements to the tenant, such as {@code session_created}. Each stream begins with the current
   * state, so its events have no {@code id}.
   * <p>{@code GET /api/v1/activity}. Requires {@code session:read}.
   */
  public ActivityPage list(CallOption... options) {
    return caller.fetch(ActivityPage.class, new Call("GET", "/api/v1/activity", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/activity}, and loads the pages on demand. */
  public Items<SessionActivity> listAll(ActivityListParams params, CallOption... options) {
    return new Items<>(caller, SessionActivity.class, () -> new Call("GET", "/api/v1/activity", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("waiting", params.waiting()).query("recent", params.recent()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/activity}, and loads the pages on demand. */
  public Items<SessionActivity> listAll(CallOption... options) {
    return new Items<>(caller, SessionActivity.class, () -> new Call("GET", "/api/v1/activity", Call.Mode.PLAIN, options, 200));
  }

  /** Follows the server-sent events of {@code GET /api/v1/activity}. After a lost connection, it reconnects and resumes. */
  public EventStream<ActivityStreamEvent> listStream(ActivityListStreamParams params, CallOption... options) {
    return caller.follow(ActivityStreamEvent.class, new Call("GET", "/api/v1/activity", Call.Mode.PLAIN, options, 200).query("waiting", params.waiting()).query("recent", params.recent()));
  }

  /** Follows the server-sent events of {@code GET /api/v1/activity}. After a lost connection, it reconnects and resumes. */
  public EventStream<ActivityStreamEvent> listStream(CallOption... options) {
    return caller.follow(ActivityStreamEvent.class, new Call("GET", "/api/v1/activity", Call.Mode.PLAIN, options, 200));
  }
}
