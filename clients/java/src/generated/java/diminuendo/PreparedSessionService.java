// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#preparedSession}. */
public final class PreparedSessionService {
  private final Caller caller;

  PreparedSessionService(Caller caller) { this.caller = caller; }

  /**
   * Prepares the session that the caller is about to create. Call it while a person types the first task. The server may clone the
   * repository and start the agent in the background, but runs no program of the repository unless {@code prepareSetup} is true. Fails as
   * creating the session would.
   * <p>A user has one prepared session, which nobody can see. A request with the same fields keeps it for another {@code preparedSessionLifetime},
   * and one with other fields replaces it. The user's next new session with the same fields takes it over, unless the repository or the
   * tenant's settings have changed meanwhile. That session may have events and a running agent when it is created. {@code name}, {@code branchHint},
   * {@code metadata} and {@code visibility} are only checked here: those of the creation apply.
   * <p>No clone is made in advance for a pull request or a remote of a folder. Neither the agent nor the set-up command starts if the task has
   * MCP servers, or if the repository has files that can start programs. A restart of the gateway discards the prepared session. An agent
   * that has already started may miss a later edit of its settings in the user's home folder.
   * <p>{@code PUT /api/v1/prepared-session}. Requires {@code session:create} and {@code session:write}.
   */
  public void prepare(NewSession body, CallOption... options) {
    caller.perform(new Call("PUT", "/api/v1/prepared-session", Call.Mode.PLAIN, options, 204).json(body));
  }

  /**
   * Discards the caller's prepared session before it expires. Also succeeds if there is none.
   * <p>{@code DELETE /api/v1/prepared-session}. Requires {@code session:create}.
   */
  public void discard(CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/prepared-session", Call.Mode.KEYED, options, 204));
  }
}
