// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A chunk of text written by the agent.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param text Text to append to the agent's answer.
 * @param messageId Message that the text belongs to, if the agent identifies its messages. The text of each further message in a turn
 * begins with a blank line, so that messages stay apart when texts are joined. Optional.
 * @param media Media that the agent shows at this point. {@code text} describes it for clients that cannot display it. Optional.
 */
public record TextDelta(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String text,
    String messageId,
    Media media) implements DurableEvent, SessionStreamEvent {
  /** Always {@code text_delta}. */
  @JsonProperty("type") public String type() { return "text_delta"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String text;
    private String messageId;
    private Media media;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Text to append to the agent's answer. */
    public Builder text(String value) { this.text = value; return this; }
    /**
     * Message that the text belongs to, if the agent identifies its messages. The text of each further message in a turn
     * begins with a blank line, so that messages stay apart when texts are joined. Optional.
     */
    public Builder messageId(String value) { this.messageId = value; return this; }
    /** Media that the agent shows at this point. {@code text} describes it for clients that cannot display it. Optional. */
    public Builder media(Media value) { this.media = value; return this; }

    public TextDelta build() { return new TextDelta(sessionId, seq, ts, turnId, text, messageId, media); }
  }
}
