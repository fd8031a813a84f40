// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionProcesses}. */
public final class SessionProcessesService {
  private final Caller caller;

  SessionProcessesService(Caller caller) { this.caller = caller; }

  /**
   * Lists the processes of a session, including those that have exited.
   * <p><code>GET /api/v1/sessions/{sessionId}/processes</code>. Requires {@code session:write}.
   */
  public SessionProcessList list(String sessionId, CallOption... options) {
    return caller.fetch(SessionProcessList.class, new Call("GET", "/api/v1/sessions/{sessionId}/processes", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }

  /**
   * Starts a shell or a command on a terminal, in the workspace and the sandbox of the session. Use {@code attach_process} on {@code /ws} to see it.
   * It outlives the agent and a restart of the gateway. It ends when the session is rewound, archived or deleted, and when its user loses
   * the permission. Shells close after {@code processIdle}, but only if no terminal of the session runs a job, in the foreground or background.
   * Without a sandbox, fails with {@code FORBIDDEN} unless the gateway is in development mode or the session's
   * agent runs commands. Fails with {@code INVALID_STATE} beyond {@code sessionProcesses} or {@code tenantProcesses}.
   * <p>Closing a terminal sends SIGHUP. Programs that {@code nohup} has kept end with the session's last terminal, and so do the agent's daemons
   * that have cleared their environment. All processes end when their tenant is suspended.
   * <p><code>POST /api/v1/sessions/{sessionId}/processes</code>. Requires {@code session:write}.
   */
  public SessionProcess create(String sessionId, NewSessionProcess body, CallOption... options) {
    return caller.fetch(SessionProcess.class, new Call("POST", "/api/v1/sessions/{sessionId}/processes", Call.Mode.KEYED, options, 201).path("sessionId", sessionId).json(body));
  }

  /**
   * Ends a process as if its terminal were closed, and removes it from the list. For the agent, it responds once the session has the turns.
   * <p><code>DELETE /api/v1/sessions/{sessionId}/processes/{processId}</code>. Requires {@code session:write}.
   */
  public void delete(String sessionId, String processId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sessions/{sessionId}/processes/{processId}", Call.Mode.KEYED, options, 204).path("sessionId", sessionId).path("processId", processId));
  }
}
