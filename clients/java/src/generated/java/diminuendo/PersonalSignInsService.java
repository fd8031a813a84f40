// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#personalSignIns}. */
public final class PersonalSignInsService {
  private final Caller caller;

  PersonalSignInsService(Caller caller) { this.caller = caller; }

  /**
   * Starts a sign-in of the caller at the provider of an agent. Wait until it has a {@code url}, and then until it has ended. It fails after
   * {@code agentSignInTimeout}, and if the agent has no sign-in that the gateway can store. A running sign-in of the caller on the same gateway
   * is cancelled.
   * <p>{@code POST /api/v1/me/agent-sign-ins}. Requires {@code session:create}.
   */
  public AgentSignIn start(AgentSignInRequest body, CallOption... options) {
    return caller.fetch(AgentSignIn.class, new Call("POST", "/api/v1/me/agent-sign-ins", Call.Mode.PLAIN, options, 202).json(body));
  }

  /**
   * Returns a sign-in of the caller. Fails with {@code NOT_FOUND} once its gateway has ended, and some minutes after {@code expiresAt}.
   * <p><code>GET /api/v1/me/agent-sign-ins/{signInId}</code>. Requires {@code session:create}.
   */
  public AgentSignIn read(String signInId, CallOption... options) {
    return caller.fetch(AgentSignIn.class, new Call("GET", "/api/v1/me/agent-sign-ins/{signInId}", Call.Mode.PLAIN, options, 200).path("signInId", signInId));
  }

  /**
   * Repeats <code>GET /api/v1/me/agent-sign-ins/{signInId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code status} is {@code complete}, {@code failed} or {@code cancelled}.
   * A wait also ends for a person, if {@code status} is {@code waiting}.
   */
  public AgentSignIn waitFor(String signInId, CallOption... options) {
    return caller.waitFor(AgentSignIn.class, new WorkEnds("status", List.of("complete", "failed", "cancelled"), List.of("waiting")), new Call("GET", "/api/v1/me/agent-sign-ins/{signInId}", Call.Mode.PLAIN, options, 200).path("signInId", signInId));
  }

  /**
   * Passes a code to the agent of the caller's sign-in. Fails with {@code CONFLICT} unless {@code needsCode} is true.
   * <p><code>POST /api/v1/me/agent-sign-ins/{signInId}/code</code>. Requires {@code session:create}.
   */
  public AgentSignIn sendCode(String signInId, AgentSignInCode body, CallOption... options) {
    return caller.fetch(AgentSignIn.class, new Call("POST", "/api/v1/me/agent-sign-ins/{signInId}/code", Call.Mode.PLAIN, options, 200).path("signInId", signInId).json(body));
  }

  /**
   * Cancels a sign-in of the caller. A sign-in that has ended stays unchanged.
   * <p><code>POST /api/v1/me/agent-sign-ins/{signInId}/cancel</code>. Requires {@code session:create}.
   */
  public AgentSignIn cancel(String signInId, CallOption... options) {
    return caller.fetch(AgentSignIn.class, new Call("POST", "/api/v1/me/agent-sign-ins/{signInId}/cancel", Call.Mode.PLAIN, options, 200).path("signInId", signInId));
  }
}
