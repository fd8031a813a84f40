// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#agUiThreads}. */
public final class AgUiThreadsService {
  private final Caller caller;

  AgUiThreadsService(Caller caller) { this.caller = caller; }

  /**
   * Runs a turn in the session of an AG-UI thread. Each combination of caller, {@code threadId}, {@code agentType} and {@code projectId} has its own session.
   * The first prompt creates it, which requires {@code session:create}. A prompt whose turn has ended is regenerated if a run with another {@code runId}
   * ends with it. Otherwise it works like a run at the address of the session.
   * <p>{@code POST /api/v1/ag-ui}. Requires {@code session:write} and {@code session:read}.
   */
  public InputStream run(AgUiRun body, AgUiThreadsRunParams params, CallOption... options) {
    return caller.download(new Call("POST", "/api/v1/ag-ui", Call.Mode.PLAIN, options, 200).query("agentType", params.agentType()).query("projectId", params.projectId()).query("visibility", params.visibility()).json(body));
  }

  /**
   * Runs a turn in the session of an AG-UI thread. Each combination of caller, {@code threadId}, {@code agentType} and {@code projectId} has its own session.
   * The first prompt creates it, which requires {@code session:create}. A prompt whose turn has ended is regenerated if a run with another {@code runId}
   * ends with it. Otherwise it works like a run at the address of the session.
   * <p>{@code POST /api/v1/ag-ui}. Requires {@code session:write} and {@code session:read}.
   */
  public InputStream run(AgUiRun body, CallOption... options) {
    return caller.download(new Call("POST", "/api/v1/ag-ui", Call.Mode.PLAIN, options, 200).json(body));
  }
}
