// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A file of the workspace was created, modified or deleted. Not reported are files in the tool folders {@code .git},
 * {@code node_modules}, {@code .venv}, {@code __pycache__} and {@code .cache}, and in folders that a {@code .gitignore} file excludes.
 * {@code files_skipped} counts the files whose versions could not be stored. Files that were in the workspace before the first turn,
 * for example those of a cloned repository, and files in a folder that is no longer excluded, are reported when a turn changes them.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn ID, assigned by the gateway.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param iteration Version of the file. For a deleted file, its last version.
 * @param size Size in bytes; 0 for a deleted file.
 * @param hash SHA-256 hash of this version. For a deleted file, that of its last version.
 * @param mode Type of this version. Absent for a deleted file. See {@link FileMode}. Optional.
 * @param change Kind of change. A file is also modified if only its mode has changed. Values: {@code created}, {@code modified}, {@code deleted}.
 * @param baseline Version before this change. Present if no event has reported it. Optional.
 * @param earlier State of a created file before the turn. Absent if the gateway has not recorded it.
 * <ul>
 * <li>{@code absent}: the file did not exist. A rewind deletes it.
 * <li>{@code unknown}: the file may have existed without a version, for example in an ignored folder. A rewind keeps it.
 * </ul> Optional.
 * @param formerPermissions Permission bits that the file had before the turn, such as 384 for {@code 0600}. Present if not everybody could read it. A rewind restores
 * them. Such a file is also modified if it has only become accessible to more users. Optional.
 */
public record FileChanged(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String path,
    long iteration,
    long size,
    String hash,
    String mode,
    String change,
    FileBaseline baseline,
    String earlier,
    Long formerPermissions) implements DurableEvent, SessionStreamEvent {
  /** Always {@code file_changed}. */
  @JsonProperty("type") public String type() { return "file_changed"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String path;
    private long iteration;
    private long size;
    private String hash;
    private String mode;
    private String change;
    private FileBaseline baseline;
    private String earlier;
    private Long formerPermissions;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /**
     * Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
     * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
     */
    public Builder path(String value) { this.path = value; return this; }
    /** Version of the file. For a deleted file, its last version. */
    public Builder iteration(long value) { this.iteration = value; return this; }
    /** Size in bytes; 0 for a deleted file. */
    public Builder size(long value) { this.size = value; return this; }
    /** SHA-256 hash of this version. For a deleted file, that of its last version. */
    public Builder hash(String value) { this.hash = value; return this; }
    /** Type of this version. Absent for a deleted file. See {@link FileMode}. Optional. */
    public Builder mode(String value) { this.mode = value; return this; }
    /** Kind of change. A file is also modified if only its mode has changed. Values: {@code created}, {@code modified}, {@code deleted}. */
    public Builder change(String value) { this.change = value; return this; }
    /** Version before this change. Present if no event has reported it. Optional. */
    public Builder baseline(FileBaseline value) { this.baseline = value; return this; }
    /**
     * State of a created file before the turn. Absent if the gateway has not recorded it.
     * <ul>
     * <li>{@code absent}: the file did not exist. A rewind deletes it.
     * <li>{@code unknown}: the file may have existed without a version, for example in an ignored folder. A rewind keeps it.
     * </ul> Optional.
     */
    public Builder earlier(String value) { this.earlier = value; return this; }
    /**
     * Permission bits that the file had before the turn, such as 384 for {@code 0600}. Present if not everybody could read it. A rewind restores
     * them. Such a file is also modified if it has only become accessible to more users. Optional.
     */
    public Builder formerPermissions(long value) { this.formerPermissions = value; return this; }

    public FileChanged build() { return new FileChanged(sessionId, seq, ts, turnId, path, iteration, size, hash, mode, change, baseline, earlier, formerPermissions); }
  }
}
