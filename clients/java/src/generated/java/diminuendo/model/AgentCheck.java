// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of testing an agent.
 * @param ready True if the agent answered.
 * @param code Error code of the failure. Absent if the agent answered. See {@link ErrorCode}. Optional.
 * @param message Cause of the failure, and what to do. Absent if the agent answered. May quote an agent's program, without secrets. For a language
 * model it never quotes the answer of the endpoint. Optional.
 * @param account Sign-in state. Absent if the agent reports none. Optional.
 * @param durationMs Duration of the test in milliseconds.
 */
public record AgentCheck(
    boolean ready,
    String code,
    String message,
    AgentAccount account,
    long durationMs) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private boolean ready;
    private String code;
    private String message;
    private AgentAccount account;
    private long durationMs;

    private Builder() {}

    /** True if the agent answered. */
    public Builder ready(boolean value) { this.ready = value; return this; }
    /** Error code of the failure. Absent if the agent answered. See {@link ErrorCode}. Optional. */
    public Builder code(String value) { this.code = value; return this; }
    /**
     * Cause of the failure, and what to do. Absent if the agent answered. May quote an agent's program, without secrets. For a language
     * model it never quotes the answer of the endpoint. Optional.
     */
    public Builder message(String value) { this.message = value; return this; }
    /** Sign-in state. Absent if the agent reports none. Optional. */
    public Builder account(AgentAccount value) { this.account = value; return this; }
    /** Duration of the test in milliseconds. */
    public Builder durationMs(long value) { this.durationMs = value; return this; }

    public AgentCheck build() { return new AgentCheck(ready, code, message, account, durationMs); }
  }
}
