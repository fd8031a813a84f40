// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
import java.time.Instant;
import java.util.List;

/**
 * Result of a turn, including its corrections.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param turnId The turn with the prompt. Corrections are further turns of the session.
 * @param status {@code running} only with status 202; text, usage and the lists are then empty. {@code failed} only in the field {@code turn} of an error. Values: {@code completed}, {@code running}, {@code failed}.
 * @param acceptedAt Time at which the gateway accepted the turn. {@code timeLimitMs} counts from it.
 * @param text Last message of the agent: what it wrote after its last tool call or request, or else the last text before. A note replaces its middle if
 * it exceeds {@code eventBytes}.
 * @param output The JSON value in the last message, which matches {@code outputSchema}. Present if the request has a schema and {@code status} is {@code completed}. Optional.
 * @param stopReason Reason why the agent ended the turn.
 * <ul>
 * <li>{@code end_turn}: the agent finished.
 * <li>{@code max_tokens}: the token limit was reached.
 * <li>{@code max_turn_requests}: the limit of model requests in one turn was reached.
 * <li>{@code refusal}: the agent declined to continue.
 * </ul> Optional.
 * @param corrections Number of corrections that the agent was asked for.
 * @param usage Sum of the usage of the turn and its corrections. A cost in another currency than the first one is not included.
 * @param changedFiles Changed files as reported by {@code file_changed}, ordered by path. Omits a file that was created and deleted again.
 * @param rejectedPermissions Titles of the permission requests that were rejected or left unanswered.
 */
public record TurnResult(
    String sessionId,
    String turnId,
    String status,
    Instant acceptedAt,
    String text,
    JsonNode output,
    String stopReason,
    long corrections,
    TurnUsage usage,
    List<TurnFile> changedFiles,
    List<String> rejectedPermissions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private String turnId;
    private String status;
    private Instant acceptedAt;
    private String text;
    private JsonNode output;
    private String stopReason;
    private long corrections;
    private TurnUsage usage;
    private List<TurnFile> changedFiles;
    private List<String> rejectedPermissions;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** The turn with the prompt. Corrections are further turns of the session. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** {@code running} only with status 202; text, usage and the lists are then empty. {@code failed} only in the field {@code turn} of an error. Values: {@code completed}, {@code running}, {@code failed}. */
    public Builder status(String value) { this.status = value; return this; }
    /** Time at which the gateway accepted the turn. {@code timeLimitMs} counts from it. */
    public Builder acceptedAt(Instant value) { this.acceptedAt = value; return this; }
    /**
     * Last message of the agent: what it wrote after its last tool call or request, or else the last text before. A note replaces its middle if
     * it exceeds {@code eventBytes}.
     */
    public Builder text(String value) { this.text = value; return this; }
    /** The JSON value in the last message, which matches {@code outputSchema}. Present if the request has a schema and {@code status} is {@code completed}. Optional. */
    public Builder output(Object value) { this.output = Json.tree(value); return this; }
    /**
     * Reason why the agent ended the turn.
     * <ul>
     * <li>{@code end_turn}: the agent finished.
     * <li>{@code max_tokens}: the token limit was reached.
     * <li>{@code max_turn_requests}: the limit of model requests in one turn was reached.
     * <li>{@code refusal}: the agent declined to continue.
     * </ul> Optional.
     */
    public Builder stopReason(String value) { this.stopReason = value; return this; }
    /** Number of corrections that the agent was asked for. */
    public Builder corrections(long value) { this.corrections = value; return this; }
    /** Sum of the usage of the turn and its corrections. A cost in another currency than the first one is not included. */
    public Builder usage(TurnUsage value) { this.usage = value; return this; }
    /** Changed files as reported by {@code file_changed}, ordered by path. Omits a file that was created and deleted again. */
    public Builder changedFiles(List<TurnFile> value) { this.changedFiles = value; return this; }
    /** Titles of the permission requests that were rejected or left unanswered. */
    public Builder rejectedPermissions(List<String> value) { this.rejectedPermissions = value; return this; }

    public TurnResult build() { return new TurnResult(sessionId, turnId, status, acceptedAt, text, output, stopReason, corrections, usage, changedFiles, rejectedPermissions); }
  }
}
