// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request to sign an agent in.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param methodId One of the agent's methods; with another one the sign-in fails. Defaults to the first. Optional.
 */
public record AgentSignInRequest(
    String agentType,
    String methodId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private String methodId;

    private Builder() {}

    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** One of the agent's methods; with another one the sign-in fails. Defaults to the first. Optional. */
    public Builder methodId(String value) { this.methodId = value; return this; }

    public AgentSignInRequest build() { return new AgentSignInRequest(Objects.requireNonNull(agentType, "agentType is required"), methodId); }
  }
}
