// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A user saved a file of the workspace. The event belongs to no turn, but can occur during one.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param iteration Number of the new version.
 * @param size Size in bytes.
 * @param hash SHA-256 hash of this version.
 * @param mode Type of this version. See {@link FileMode}. Optional.
 * @param change Kind of change. Values: {@code created}, {@code modified}.
 * @param baseline Version before this change. Present if no event has reported it. Optional.
 * @param userId User who saved the file.
 */
public record FileSaved(
    String sessionId,
    long seq,
    long ts,
    String path,
    long iteration,
    long size,
    String hash,
    String mode,
    String change,
    FileBaseline baseline,
    String userId) implements DurableEvent, SessionStreamEvent {
  /** Always {@code file_saved}. */
  @JsonProperty("type") public String type() { return "file_saved"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String path;
    private long iteration;
    private long size;
    private String hash;
    private String mode;
    private String change;
    private FileBaseline baseline;
    private String userId;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /**
     * Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
     * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
     */
    public Builder path(String value) { this.path = value; return this; }
    /** Number of the new version. */
    public Builder iteration(long value) { this.iteration = value; return this; }
    /** Size in bytes. */
    public Builder size(long value) { this.size = value; return this; }
    /** SHA-256 hash of this version. */
    public Builder hash(String value) { this.hash = value; return this; }
    /** Type of this version. See {@link FileMode}. Optional. */
    public Builder mode(String value) { this.mode = value; return this; }
    /** Kind of change. Values: {@code created}, {@code modified}. */
    public Builder change(String value) { this.change = value; return this; }
    /** Version before this change. Present if no event has reported it. Optional. */
    public Builder baseline(FileBaseline value) { this.baseline = value; return this; }
    /** User who saved the file. */
    public Builder userId(String value) { this.userId = value; return this; }

    public FileSaved build() { return new FileSaved(sessionId, seq, ts, path, iteration, size, hash, mode, change, baseline, userId); }
  }
}
