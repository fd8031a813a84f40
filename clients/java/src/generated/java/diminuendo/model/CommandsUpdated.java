// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The commands that the agent understands changed.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param commands All commands that the agent understands. They replace the earlier ones.
 */
public record CommandsUpdated(
    String sessionId,
    long seq,
    long ts,
    List<AgentCommand> commands) implements DurableEvent, SessionStreamEvent {
  /** Always {@code commands.updated}. */
  @JsonProperty("type") public String type() { return "commands.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private List<AgentCommand> commands;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** All commands that the agent understands. They replace the earlier ones. */
    public Builder commands(List<AgentCommand> value) { this.commands = value; return this; }

    public CommandsUpdated build() { return new CommandsUpdated(sessionId, seq, ts, commands); }
  }
}
