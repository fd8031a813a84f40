// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The first event of a turn.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param clientTurnId The {@code clientTurnId} of the {@code run_turn} message, if it had one. Optional.
 * @param text The prompt. Empty if the agent started the turn.
 * @param userId User who started the turn; {@code system} if the agent started it.
 * @param startedBy {@code agent} if the agent became active without a prompt. Absent if a user started the turn. Optional.
 * @param writtenBy {@code gateway} if the gateway has written the prompt on behalf of {@code userId}, such as the findings of a review or the prompt of an automation.
 * Clients SHOULD NOT show it as that user's words. Optional.
 * @param attachments Files that were sent with the prompt. Optional.
 * @param frontEnd Present if the prompt comes from an AG-UI front end. Optional.
 * @param continues The turn whose work this one continues after a pause. The gateway has then written or repeated the prompt. Optional.
 * @param pausedSince Start of the pause for which the turn has waited, in Unix milliseconds. Absent if there was none. Optional.
 * @param earlierTerminalTurns Number of turns directly before this one from the same run of the agent's terminal interface. Absent if there are none. The files
 * between such turns are unknown, so a rewind removes all of them, and a fork copies all of them. Optional.
 * @param withdrawn True if the turn was withdrawn from the queue. {@code turn_stopped} follows at once, and clients SHOULD show neither. Optional.
 */
public record TurnStarted(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String clientTurnId,
    String text,
    String userId,
    String startedBy,
    String writtenBy,
    List<Media> attachments,
    FrontEndPrompt frontEnd,
    String continues,
    Long pausedSince,
    Long earlierTerminalTurns,
    Boolean withdrawn) implements DurableEvent, SessionStreamEvent {
  /** Always {@code turn_started}. */
  @JsonProperty("type") public String type() { return "turn_started"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String clientTurnId;
    private String text;
    private String userId;
    private String startedBy;
    private String writtenBy;
    private List<Media> attachments;
    private FrontEndPrompt frontEnd;
    private String continues;
    private Long pausedSince;
    private Long earlierTerminalTurns;
    private Boolean withdrawn;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** The {@code clientTurnId} of the {@code run_turn} message, if it had one. Optional. */
    public Builder clientTurnId(String value) { this.clientTurnId = value; return this; }
    /** The prompt. Empty if the agent started the turn. */
    public Builder text(String value) { this.text = value; return this; }
    /** User who started the turn; {@code system} if the agent started it. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** {@code agent} if the agent became active without a prompt. Absent if a user started the turn. Optional. */
    public Builder startedBy(String value) { this.startedBy = value; return this; }
    /**
     * {@code gateway} if the gateway has written the prompt on behalf of {@code userId}, such as the findings of a review or the prompt of an automation.
     * Clients SHOULD NOT show it as that user's words. Optional.
     */
    public Builder writtenBy(String value) { this.writtenBy = value; return this; }
    /** Files that were sent with the prompt. Optional. */
    public Builder attachments(List<Media> value) { this.attachments = value; return this; }
    /** Present if the prompt comes from an AG-UI front end. Optional. */
    public Builder frontEnd(FrontEndPrompt value) { this.frontEnd = value; return this; }
    /** The turn whose work this one continues after a pause. The gateway has then written or repeated the prompt. Optional. */
    public Builder continues(String value) { this.continues = value; return this; }
    /** Start of the pause for which the turn has waited, in Unix milliseconds. Absent if there was none. Optional. */
    public Builder pausedSince(long value) { this.pausedSince = value; return this; }
    /**
     * Number of turns directly before this one from the same run of the agent's terminal interface. Absent if there are none. The files
     * between such turns are unknown, so a rewind removes all of them, and a fork copies all of them. Optional.
     */
    public Builder earlierTerminalTurns(long value) { this.earlierTerminalTurns = value; return this; }
    /** True if the turn was withdrawn from the queue. {@code turn_stopped} follows at once, and clients SHOULD show neither. Optional. */
    public Builder withdrawn(boolean value) { this.withdrawn = value; return this; }

    public TurnStarted build() { return new TurnStarted(sessionId, seq, ts, turnId, clientTurnId, text, userId, startedBy, writtenBy, attachments, frontEnd, continues, pausedSince, earlierTerminalTurns, withdrawn); }
  }
}
