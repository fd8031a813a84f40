// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A user rewound turns. The events after {@code afterSeq} and before this one no longer belong to the conversation, and {@code get_history} omits
 * them. A {@code file_restored} follows for each file that has changed since.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param fromTurnId First turn that was rewound.
 * @param afterSeq {@code seq} of the last event before that turn; 0 if there is none.
 * @param filesLeft Number of files that keep their content, because the earlier one is unknown or not stored. Absent if there are none. Optional.
 * @param pathsLeft Paths of these files in alphabetical order, as far as they are known, and at most {@code rewindPaths}. Optional.
 * @param checkpoint Checkpoint that the repository of the workspace is restored to. Absent if the turn had none. If git fails, {@code checkpoint.failed} follows. Optional.
 * @param userId User who rewound the turns.
 */
public record SessionRewound(
    String sessionId,
    long seq,
    long ts,
    String fromTurnId,
    long afterSeq,
    Long filesLeft,
    List<String> pathsLeft,
    String checkpoint,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code session_rewound}. */
  @JsonProperty("type") public String type() { return "session_rewound"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String fromTurnId;
    private long afterSeq;
    private Long filesLeft;
    private List<String> pathsLeft;
    private String checkpoint;
    private String userId;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** First turn that was rewound. */
    public Builder fromTurnId(String value) { this.fromTurnId = value; return this; }
    /** {@code seq} of the last event before that turn; 0 if there is none. */
    public Builder afterSeq(long value) { this.afterSeq = value; return this; }
    /** Number of files that keep their content, because the earlier one is unknown or not stored. Absent if there are none. Optional. */
    public Builder filesLeft(long value) { this.filesLeft = value; return this; }
    /** Paths of these files in alphabetical order, as far as they are known, and at most {@code rewindPaths}. Optional. */
    public Builder pathsLeft(List<String> value) { this.pathsLeft = value; return this; }
    /** Checkpoint that the repository of the workspace is restored to. Absent if the turn had none. If git fails, {@code checkpoint.failed} follows. Optional. */
    public Builder checkpoint(String value) { this.checkpoint = value; return this; }
    /** User who rewound the turns. */
    public Builder userId(String value) { this.userId = value; return this; }

    public SessionRewound build() { return new SessionRewound(sessionId, seq, ts, fromTurnId, afterSeq, filesLeft, pathsLeft, checkpoint, userId); }
  }
}
