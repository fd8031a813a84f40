// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#signedInAgents}. */
public final class SignedInAgentsService {
  private final Caller caller;

  SignedInAgentsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the agents that operators have signed in for all tenants. Omits sign-ins in the home folder of the gateway's user.
   * <p>{@code GET /api/v1/signed-in-agents}.
   */
  public SignedInAgentPage list(SignedInAgentsListParams params, CallOption... options) {
    return caller.fetch(SignedInAgentPage.class, new Call("GET", "/api/v1/signed-in-agents", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the agents that operators have signed in for all tenants. Omits sign-ins in the home folder of the gateway's user.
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
   * Signs an agent out for all tenants. Deletes the stored sign-in, without revoking it at the provider.
   * <p><code>DELETE /api/v1/signed-in-agents/{agentType}</code>.
   */
  public void delete(String agentType, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/signed-in-agents/{agentType}", Call.Mode.PLAIN, options, 204).path("agentType", agentType));
  }
}
