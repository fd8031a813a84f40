// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The turn changed files whose versions could not be stored. The next turn stores them if it can.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param count Number of files, as far as they were counted.
 * @param reason Reason why versions of files were not stored.
 * <ul>
 * <li>{@code files}: the workspace has more than {@code workspaceFiles} files, or more than twice as many folders.
 * <li>{@code bytes}: the turn changed more than {@code turnVersionBytes}.
 * <li>{@code unreadable}: the gateway has no permission to read the files, or they are sparse files with more than 1 GiB of holes.
 * <li>{@code storage}: the versions could not be written, for example because the disk is full.
 * <li>{@code stopped}: the turn was stopped or the gateway shut down before all files were checked.
 * </ul> See {@link SkippedReason}.
 */
public record FilesSkipped(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    long count,
    String reason) implements DurableEvent, SessionStreamEvent {
  /** Always {@code files_skipped}. */
  @JsonProperty("type") public String type() { return "files_skipped"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private long count;
    private String reason;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Number of files, as far as they were counted. */
    public Builder count(long value) { this.count = value; return this; }
    /**
     * Reason why versions of files were not stored.
     * <ul>
     * <li>{@code files}: the workspace has more than {@code workspaceFiles} files, or more than twice as many folders.
     * <li>{@code bytes}: the turn changed more than {@code turnVersionBytes}.
     * <li>{@code unreadable}: the gateway has no permission to read the files, or they are sparse files with more than 1 GiB of holes.
     * <li>{@code storage}: the versions could not be written, for example because the disk is full.
     * <li>{@code stopped}: the turn was stopped or the gateway shut down before all files were checked.
     * </ul> See {@link SkippedReason}.
     */
    public Builder reason(String value) { this.reason = value; return this; }

    public FilesSkipped build() { return new FilesSkipped(sessionId, seq, ts, turnId, count, reason); }
  }
}
