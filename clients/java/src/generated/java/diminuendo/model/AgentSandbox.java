// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Isolation of an agent's sessions. In a cluster, it has the least isolated state and the exceptions of all gateways.
 * @param state State of an agent's sandboxes: {@code active} if its sessions have one, {@code off} if the gateway uses none, {@code unavailable} if the gateway's machine
 * cannot start one, {@code exempt} if the agent's entry runs without one. Later versions may add others. See {@link SandboxState}.
 * @param blocksPrograms Whether the agent's programs fail to start, instead of running without a sandbox. Present if {@code state} is {@code unavailable} outside of
 * development mode. Optional.
 * @param cause Reason why sessions have no sandbox. Absent if they have one, and if sandboxes are off in development mode. Optional.
 * @param remedy Steps by which the operator gives sessions a sandbox. Present together with {@code cause}. Optional.
 * @param exceptions Exceptions of the sandboxes. Empty unless {@code state} is {@code active}.
 */
public record AgentSandbox(
    String state,
    Boolean blocksPrograms,
    String cause,
    String remedy,
    List<SandboxException> exceptions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String state;
    private Boolean blocksPrograms;
    private String cause;
    private String remedy;
    private List<SandboxException> exceptions;

    private Builder() {}

    /**
     * State of an agent's sandboxes: {@code active} if its sessions have one, {@code off} if the gateway uses none, {@code unavailable} if the gateway's machine
     * cannot start one, {@code exempt} if the agent's entry runs without one. Later versions may add others. See {@link SandboxState}.
     */
    public Builder state(String value) { this.state = value; return this; }
    /**
     * Whether the agent's programs fail to start, instead of running without a sandbox. Present if {@code state} is {@code unavailable} outside of
     * development mode. Optional.
     */
    public Builder blocksPrograms(boolean value) { this.blocksPrograms = value; return this; }
    /** Reason why sessions have no sandbox. Absent if they have one, and if sandboxes are off in development mode. Optional. */
    public Builder cause(String value) { this.cause = value; return this; }
    /** Steps by which the operator gives sessions a sandbox. Present together with {@code cause}. Optional. */
    public Builder remedy(String value) { this.remedy = value; return this; }
    /** Exceptions of the sandboxes. Empty unless {@code state} is {@code active}. */
    public Builder exceptions(List<SandboxException> value) { this.exceptions = value; return this; }

    public AgentSandbox build() { return new AgentSandbox(state, blocksPrograms, cause, remedy, exceptions); }
  }
}
