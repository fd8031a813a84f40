// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A reason why sessions with a sandbox are not fully isolated.
 * @param kind Kind of an exception: {@code network} for the machine's network, {@code agent_folder} for a folder that the agent's entry names in place of a home
 * folder, {@code exempt_agent} for another agent that runs without a sandbox,
 * {@code unknown_gateway} for a gateway of the cluster that has not reported its state. Later versions may add others. See {@link SandboxExceptionKind}.
 * @param cause Description of the exception and its reason.
 * @param remedy Steps by which the operator ends the exception.
 */
public record SandboxException(
    String kind,
    String cause,
    String remedy) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private String cause;
    private String remedy;

    private Builder() {}

    /**
     * Kind of an exception: {@code network} for the machine's network, {@code agent_folder} for a folder that the agent's entry names in place of a home
     * folder, {@code exempt_agent} for another agent that runs without a sandbox,
     * {@code unknown_gateway} for a gateway of the cluster that has not reported its state. Later versions may add others. See {@link SandboxExceptionKind}.
     */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Description of the exception and its reason. */
    public Builder cause(String value) { this.cause = value; return this; }
    /** Steps by which the operator ends the exception. */
    public Builder remedy(String value) { this.remedy = value; return this; }

    public SandboxException build() { return new SandboxException(kind, cause, remedy); }
  }
}
