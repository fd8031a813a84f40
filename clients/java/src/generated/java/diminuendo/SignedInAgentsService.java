// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#signedInAgents}. */
public final class SignedInAgentsService {
  private final Caller caller;

  SignedInAgentsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the sign-ins of an operator. In development mode, these are the gateway's, without those in the home folder of its user. On a
   * team's server, they are the unused ones, and the caller's personal ones of other agents.
   * <p>{@code GET /api/v1/signed-in-agents}.
   */
  public SignedInAgentPage list(SignedInAgentsListParams params, CallOption... options) {
    return caller.fetch(SignedInAgentPage.class, new Call("GET", "/api/v1/signed-in-agents", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the sign-ins of an operator. In development mode, these are the gateway's, without those in the home folder of its user. On a
   * team's server, they are the unused ones, and the caller's personal ones of other agents.
   * <p>{@code GET /api/v1/signed-in-agents}.
   */
  public SignedInAgentPage list(CallOption... options) {
    return caller.fetch(SignedInAgentPage.class, new Call("GET", "/api/v1/signed-in-agents", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/signed-in-agents}, and loads the pages on demand. */
  public Items<SignedInAgent> listAll(SignedInAgentsListParams params, CallOption... options) {
    return new Items<>(caller, SignedInAgent.class, () -> new Call("GET", "/api/v1/signed-in-agents", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/signed-in-agents}, and loads the pages on demand. */
  public Items<SignedInAgent> listAll(CallOption... options) {
    return new Items<>(caller, SignedInAgent.class, () -> new Call("GET", "/api/v1/signed-in-agents", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Signs an agent out. Deletes the sign-in that the list has, without revoking it at the provider.
   * <p><code>DELETE /api/v1/signed-in-agents/{agentType}</code>.
   */
  public void delete(String agentType, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/signed-in-agents/{agentType}", Call.Mode.KEYED, options, 204).path("agentType", agentType));
  }

  /**
   * Makes an unused sign-in the caller's personal one in their tenant. Fails with {@code FORBIDDEN} if the operators' journal shows that somebody
   * else has made it. Fails with {@code CONFLICT} if the caller has a personal sign-in of the agent, and in development mode.
   * <p><code>POST /api/v1/signed-in-agents/{agentType}/claim</code>.
   */
  public void claim(String agentType, CallOption... options) {
    caller.perform(new Call("POST", "/api/v1/signed-in-agents/{agentType}/claim", Call.Mode.KEYED, options, 204).path("agentType", agentType));
  }
}
