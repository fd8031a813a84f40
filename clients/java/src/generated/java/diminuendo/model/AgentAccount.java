// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Sign-in state of an agent, as the agent reports it. A provider may still reject the key of an agent that is signed in.
 * @param signedIn False if the agent has neither a key nor a sign-in.
 * @param method The agent's name for its kind of sign-in, for example {@code ChatGPT Plus} or {@code Anthropic API key}. Optional.
 * @param email Email address of the account. Optional.
 * @param organization Organization of the account. Optional.
 */
public record AgentAccount(
    boolean signedIn,
    String method,
    String email,
    String organization) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private boolean signedIn;
    private String method;
    private String email;
    private String organization;

    private Builder() {}

    /** False if the agent has neither a key nor a sign-in. */
    public Builder signedIn(boolean value) { this.signedIn = value; return this; }
    /** The agent's name for its kind of sign-in, for example {@code ChatGPT Plus} or {@code Anthropic API key}. Optional. */
    public Builder method(String value) { this.method = value; return this; }
    /** Email address of the account. Optional. */
    public Builder email(String value) { this.email = value; return this; }
    /** Organization of the account. Optional. */
    public Builder organization(String value) { this.organization = value; return this; }

    public AgentAccount build() { return new AgentAccount(signedIn, method, email, organization); }
  }
}
