// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A method by which an agent's program signs in.
 * @param methodId The agent's ID of the method.
 * @param name Display name.
 */
public record AgentSignInMethod(
    String methodId,
    String name) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String methodId;
    private String name;

    private Builder() {}

    /** The agent's ID of the method. */
    public Builder methodId(String value) { this.methodId = value; return this; }
    /** Display name. */
    public Builder name(String value) { this.name = value; return this; }

    public AgentSignInMethod build() { return new AgentSignInMethod(methodId, name); }
  }
}
