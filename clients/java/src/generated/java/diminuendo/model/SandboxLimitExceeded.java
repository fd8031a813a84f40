// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The programs of a session have exceeded a limit of its sandbox. The turn continues unless its agent was killed: it then fails with
 * {@code AGENT_FAILED} or {@code AGENT_UNAVAILABLE} and this {@code message}, and the next turn starts the agent again.
 * <p>The whole sandbox is killed if temporary files are the cause, or at the fourth time within 10 seconds.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId The running turn. Absent if a program in the background has exceeded the limit between turns. Optional.
 * @param resource <ul>
 * <li>{@code processes}: processes and threads.
 * <li>{@code memory}: memory of the processes, and temporary files. The limit is lower while the sessions of a gateway use up its memory.
 * <li>{@code disk}: the session has written to a disk whose free space is below the reserve.
 * </ul>
 * @param limit Maximum number of processes and threads, maximum bytes of memory, or bytes that must stay free on the disk.
 * @param killed <ul>
 * <li>{@code program}: one program was killed, with those that it had started.
 * <li>{@code sandbox}: all programs were killed, including the agent, and the temporary files were deleted.
 * <li>{@code nothing}: the program that wrote to the disk had already finished.
 * </ul>
 * @param program Name that the killed program had given itself. Present if {@code killed} is {@code program}. Optional.
 * @param setting Setting that changes the limit: a variable such as {@code SANDBOX_MEMORY}, or a field of the agent's entry such as {@code sandbox.memory}.
 * @param message Explanation of all this for users.
 */
public record SandboxLimitExceeded(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String resource,
    long limit,
    String killed,
    String program,
    String setting,
    String message) implements DurableEvent, SessionStreamEvent {
  /** Always {@code sandbox.limit_exceeded}. */
  @JsonProperty("type") public String type() { return "sandbox.limit_exceeded"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String resource;
    private long limit;
    private String killed;
    private String program;
    private String setting;
    private String message;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** The running turn. Absent if a program in the background has exceeded the limit between turns. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /**
     * <ul>
     * <li>{@code processes}: processes and threads.
     * <li>{@code memory}: memory of the processes, and temporary files. The limit is lower while the sessions of a gateway use up its memory.
     * <li>{@code disk}: the session has written to a disk whose free space is below the reserve.
     * </ul>
     */
    public Builder resource(String value) { this.resource = value; return this; }
    /** Maximum number of processes and threads, maximum bytes of memory, or bytes that must stay free on the disk. */
    public Builder limit(long value) { this.limit = value; return this; }
    /**
     * <ul>
     * <li>{@code program}: one program was killed, with those that it had started.
     * <li>{@code sandbox}: all programs were killed, including the agent, and the temporary files were deleted.
     * <li>{@code nothing}: the program that wrote to the disk had already finished.
     * </ul>
     */
    public Builder killed(String value) { this.killed = value; return this; }
    /** Name that the killed program had given itself. Present if {@code killed} is {@code program}. Optional. */
    public Builder program(String value) { this.program = value; return this; }
    /** Setting that changes the limit: a variable such as {@code SANDBOX_MEMORY}, or a field of the agent's entry such as {@code sandbox.memory}. */
    public Builder setting(String value) { this.setting = value; return this; }
    /** Explanation of all this for users. */
    public Builder message(String value) { this.message = value; return this; }

    public SandboxLimitExceeded build() { return new SandboxLimitExceeded(sessionId, seq, ts, turnId, resource, limit, killed, program, setting, message); }
  }
}
