// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#agUi}. */
public final class AgUiService {
  private final Caller caller;

  AgUiService(Caller caller) { this.caller = caller; }

  /**
   * Runs a turn for an AG-UI client. Answers the interrupts in {@code resume}, sends a new message of the user as a prompt, and streams AG-UI
   * events until the turn ends or waits for an answer. With neither, it continues the stream as {@code connect} does. An edited prompt rewinds its
   * turn, and a message of the role {@code tool} returns the result of a front-end tool.
   * <p><code>POST /api/v1/sessions/{sessionId}/ag-ui</code>. Requires {@code session:write}.
   */
  public InputStream run(String sessionId, AgUiRun body, CallOption... options) {
    return caller.download(new Call("POST", "/api/v1/sessions/{sessionId}/ag-ui", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).json(body));
  }

  /**
   * Follows a session for an AG-UI client. Streams the conversation as {@code MESSAGES_SNAPSHOT}, and then the events of the running and queued
   * turns, until they end or one waits for an answer. Changes nothing.
   * <p><code>POST /api/v1/sessions/{sessionId}/ag-ui/connect</code>. Requires {@code session:read}.
   */
  public InputStream connect(String sessionId, AgUiRunIds body, CallOption... options) {
    return caller.download(new Call("POST", "/api/v1/sessions/{sessionId}/ag-ui/connect", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId).json(body));
  }
}
