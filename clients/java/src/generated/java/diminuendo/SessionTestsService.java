// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#sessionTests}. */
public final class SessionTestsService {
  private final Caller caller;

  SessionTestsService(Caller caller) { this.caller = caller; }

  /**
   * Runs the tests of a session. Responds when the run is accepted. It replaces the previous run, unless that is still testing the same files.
   * Fails with {@code INVALID_STATE} if the session has no repository with a test command.
   * <p><code>POST /api/v1/sessions/{sessionId}/tests</code>. Requires {@code session:write} and {@code session:read}.
   */
  public SessionTestRun run(String sessionId, CallOption... options) {
    return caller.fetch(SessionTestRun.class, new Call("POST", "/api/v1/sessions/{sessionId}/tests", Call.Mode.KEYED, options, 200).path("sessionId", sessionId));
  }

  /**
   * Returns the latest test run. Fails with {@code NOT_FOUND} if the session has none.
   * <p><code>GET /api/v1/sessions/{sessionId}/tests</code>. Requires {@code session:read}.
   */
  public SessionTestRun read(String sessionId, CallOption... options) {
    return caller.fetch(SessionTestRun.class, new Call("GET", "/api/v1/sessions/{sessionId}/tests", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Repeats <code>GET /api/v1/sessions/{sessionId}/tests</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code status} is {@code passed}, {@code failed}, {@code incompatible}, {@code timed_out}, {@code error} or {@code cancelled}.
   */
  public SessionTestRun waitFor(String sessionId, CallOption... options) {
    return caller.waitFor(SessionTestRun.class, new WorkEnds("status", List.of("passed", "failed", "incompatible", "timed_out", "error", "cancelled"), List.of()), new Call("GET", "/api/v1/sessions/{sessionId}/tests", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }
}
