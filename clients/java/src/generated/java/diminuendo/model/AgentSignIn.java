// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A sign-in of an agent's program at its provider.
 * <p>An agent can sign in if it sends or prints a link, but not by a method that needs a full terminal. It signs in within its sandbox, so
 * {@code SANDBOX_HOSTS} has to permit its provider. The gateway stores neither the link nor the code. Everyone in a session sees as whom
 * Claude Code or Codex is signed in.
 * <p>The gateway stores the files of a sign-in for all gateways of a cluster. On a disk, only the gateway's user can read them. For agents
 * other than Claude Code, Codex and Gemini CLI, it stores up to 32 text files from the home folder, with 256 KiB in all. A personal sign-in
 * fails if the agent keeps it elsewhere. Signing out applies from the next turn.
 * <p>A sign-in serves one person. Only the agent's program refreshes its tokens, in the session's copy. The gateway passes them on to the stored
 * sign-in and to the other sessions of that person. If the tokens expire within five minutes, sessions wait with their start or prompt
 * until one of them has refreshed, for up to 20 seconds each. If a provider rejects tokens that another session has replaced, the gateway
 * sends the prompt again within the same turn.
 * @param id ID of the sign-in.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param status Progress of the sign-in: {@code starting} until the agent has a link, {@code waiting} until a person has used it. The other states are final. Values: {@code starting}, {@code waiting}, {@code complete}, {@code failed}, {@code cancelled}.
 * @param methods Methods that the agent offers. Empty until it has started.
 * @param methodId The method in use. Absent until the agent has started, unless the request has named one. Optional.
 * @param url Link that a person has to open, with the scheme {@code https} or {@code http}. Present only while the status is {@code waiting}. Optional.
 * @param message The agent's instructions while the status is {@code waiting}, for example with a device code. If it is {@code failed}, the cause. Optional.
 * @param needsCode True while the agent waits for a code that the linked page shows.
 * @param expiresAt Time at which the sign-in fails unless it has ended.
 */
public record AgentSignIn(
    String id,
    String agentType,
    String status,
    List<AgentSignInMethod> methods,
    String methodId,
    String url,
    String message,
    boolean needsCode,
    Instant expiresAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String agentType;
    private String status;
    private List<AgentSignInMethod> methods;
    private String methodId;
    private String url;
    private String message;
    private boolean needsCode;
    private Instant expiresAt;

    private Builder() {}

    /** ID of the sign-in. */
    public Builder id(String value) { this.id = value; return this; }
    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Progress of the sign-in: {@code starting} until the agent has a link, {@code waiting} until a person has used it. The other states are final. Values: {@code starting}, {@code waiting}, {@code complete}, {@code failed}, {@code cancelled}. */
    public Builder status(String value) { this.status = value; return this; }
    /** Methods that the agent offers. Empty until it has started. */
    public Builder methods(List<AgentSignInMethod> value) { this.methods = value; return this; }
    /** The method in use. Absent until the agent has started, unless the request has named one. Optional. */
    public Builder methodId(String value) { this.methodId = value; return this; }
    /** Link that a person has to open, with the scheme {@code https} or {@code http}. Present only while the status is {@code waiting}. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /** The agent's instructions while the status is {@code waiting}, for example with a device code. If it is {@code failed}, the cause. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** True while the agent waits for a code that the linked page shows. */
    public Builder needsCode(boolean value) { this.needsCode = value; return this; }
    /** Time at which the sign-in fails unless it has ended. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public AgentSignIn build() { return new AgentSignIn(id, agentType, status, methods, methodId, url, message, needsCode, expiresAt); }
  }
}
