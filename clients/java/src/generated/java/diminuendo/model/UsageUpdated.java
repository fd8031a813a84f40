// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Usage of the turn so far.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param inputTokens Input tokens used so far, including cached ones.
 * @param outputTokens Output tokens used so far, including those of the agent's reasoning.
 * @param cachedInputTokens Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it. Optional.
 * @param cacheWriteTokens Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. Optional.
 * @param models Usage so far by model, as in {@code TurnUsage}. Absent if the agent does not report it. Optional.
 * @param cost Cost so far. Absent if the agent reports none. Optional.
 * @param context Current size of the agent's context. Absent if the agent does not report it. Optional.
 * @param meteredByProxy True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
 * to the agent's report. Absent if the agent has reported all of them. Optional.
 * @param creditsReserved Credits reserved for the turn. Absent if the turn is not charged. Optional.
 * @param creditsSpent Credits spent so far. Absent if the turn is not charged. Optional.
 * @param unchargedCredits Price so far of a turn that is not charged, as in {@code TurnUsage}. Optional.
 */
public record UsageUpdated(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    long inputTokens,
    long outputTokens,
    Long cachedInputTokens,
    Long cacheWriteTokens,
    List<ModelUsage> models,
    Cost cost,
    ContextSize context,
    Boolean meteredByProxy,
    String creditsReserved,
    String creditsSpent,
    String unchargedCredits) implements DurableEvent, SessionStreamEvent {
  /** Always {@code usage.updated}. */
  @JsonProperty("type") public String type() { return "usage.updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private long inputTokens;
    private long outputTokens;
    private Long cachedInputTokens;
    private Long cacheWriteTokens;
    private List<ModelUsage> models;
    private Cost cost;
    private ContextSize context;
    private Boolean meteredByProxy;
    private String creditsReserved;
    private String creditsSpent;
    private String unchargedCredits;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Input tokens used so far, including cached ones. */
    public Builder inputTokens(long value) { this.inputTokens = value; return this; }
    /** Output tokens used so far, including those of the agent's reasoning. */
    public Builder outputTokens(long value) { this.outputTokens = value; return this; }
    /** Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it. Optional. */
    public Builder cachedInputTokens(long value) { this.cachedInputTokens = value; return this; }
    /** Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none. Optional. */
    public Builder cacheWriteTokens(long value) { this.cacheWriteTokens = value; return this; }
    /** Usage so far by model, as in {@code TurnUsage}. Absent if the agent does not report it. Optional. */
    public Builder models(List<ModelUsage> value) { this.models = value; return this; }
    /** Cost so far. Absent if the agent reports none. Optional. */
    public Builder cost(Cost value) { this.cost = value; return this; }
    /** Current size of the agent's context. Absent if the agent does not report it. Optional. */
    public Builder context(ContextSize value) { this.context = value; return this; }
    /**
     * True if the key proxy has counted the tokens in the provider's responses. False if it has counted only those of commands, in addition
     * to the agent's report. Absent if the agent has reported all of them. Optional.
     */
    public Builder meteredByProxy(boolean value) { this.meteredByProxy = value; return this; }
    /** Credits reserved for the turn. Absent if the turn is not charged. Optional. */
    public Builder creditsReserved(String value) { this.creditsReserved = value; return this; }
    /** Credits spent so far. Absent if the turn is not charged. Optional. */
    public Builder creditsSpent(String value) { this.creditsSpent = value; return this; }
    /** Price so far of a turn that is not charged, as in {@code TurnUsage}. Optional. */
    public Builder unchargedCredits(String value) { this.unchargedCredits = value; return this; }

    public UsageUpdated build() { return new UsageUpdated(sessionId, seq, ts, turnId, inputTokens, outputTokens, cachedInputTokens, cacheWriteTokens, models, cost, context, meteredByProxy, creditsReserved, creditsSpent, unchargedCredits); }
  }
}
