// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#personalSignedInAgents}. */
public final class PersonalSignedInAgentsService {
  private final Caller caller;

  PersonalSignedInAgentsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the agents to which the caller has signed in.
   * <p>{@code GET /api/v1/me/signed-in-agents}. Requires {@code session:read}.
   */
  public SignedInAgentPage list(PersonalSignedInAgentsListParams params, CallOption... options) {
    return caller.fetch(SignedInAgentPage.class, new Call("GET", "/api/v1/me/signed-in-agents", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the agents to which the caller has signed in.
   * <p>{@code GET /api/v1/me/signed-in-agents}. Requires {@code session:read}.
   */
  public SignedInAgentPage list(CallOption... options) {
    return caller.fetch(SignedInAgentPage.class, new Call("GET", "/api/v1/me/signed-in-agents", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/signed-in-agents}, and loads the pages on demand. */
  public Items<SignedInAgent> listAll(PersonalSignedInAgentsListParams params, CallOption... options) {
    return new Items<>(caller, SignedInAgent.class, () -> new Call("GET", "/api/v1/me/signed-in-agents", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/signed-in-agents}, and loads the pages on demand. */
  public Items<SignedInAgent> listAll(CallOption... options) {
    return new Items<>(caller, SignedInAgent.class, () -> new Call("GET", "/api/v1/me/signed-in-agents", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Signs the caller out of an agent. Deletes the stored sign-in, without revoking it at the provider.
   * <p><code>DELETE /api/v1/me/signed-in-agents/{agentType}</code>. Requires {@code session:read}.
   */
  public void delete(String agentType, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/me/signed-in-agents/{agentType}", Call.Mode.KEYED, options, 204).path("agentType", agentType));
  }
}
