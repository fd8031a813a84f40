// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The agent's modes, options or sign-in state changed. Always carries all of them. {@code set_mode} and {@code set_option} change them.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param modes Available modes and the current one; null if the agent has no modes or has not reported any yet.
 * @param options All options with their current values.
 * @param account Sign-in state. Absent if the agent reports none. Optional.
 * @param userId User who made the change. Absent if the agent made it, or if it is the default of a project. Optional.
 * @param chosen Values that were chosen with this event, also if the agent had them before. The log of a session that is created with settings begins
 * with such an event, before the agent has reported any. Optional.
 * @param isReset True if the user has discarded all values that were chosen before. Optional.
 */
public record SettingsUpdated(
    String sessionId,
    long seq,
    long ts,
    @JsonInclude SessionModes modes,
    List<SessionOption> options,
    AgentAccount account,
    String userId,
    SettingValues chosen,
    Boolean isReset) implements DurableEvent, SessionStreamEvent {
  /** Always {@code settings.updated}. */
  @JsonProperty("type") public String type() { return "settings.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private SessionModes modes;
    private List<SessionOption> options;
    private AgentAccount account;
    private String userId;
    private SettingValues chosen;
    private Boolean isReset;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Available modes and the current one; null if the agent has no modes or has not reported any yet. */
    public Builder modes(SessionModes value) { this.modes = value; return this; }
    /** All options with their current values. */
    public Builder options(List<SessionOption> value) { this.options = value; return this; }
    /** Sign-in state. Absent if the agent reports none. Optional. */
    public Builder account(AgentAccount value) { this.account = value; return this; }
    /** User who made the change. Absent if the agent made it, or if it is the default of a project. Optional. */
    public Builder userId(String value) { this.userId = value; return this; }
    /**
     * Values that were chosen with this event, also if the agent had them before. The log of a session that is created with settings begins
     * with such an event, before the agent has reported any. Optional.
     */
    public Builder chosen(SettingValues value) { this.chosen = value; return this; }
    /** True if the user has discarded all values that were chosen before. Optional. */
    public Builder isReset(boolean value) { this.isReset = value; return this; }

    public SettingsUpdated build() { return new SettingsUpdated(sessionId, seq, ts, modes, options, account, userId, chosen, isReset); }
  }
}
