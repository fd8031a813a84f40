// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The gateway has stored the state of the workspace's repository: HEAD, branch, index, and all files that git does not ignore. Only sent
 * for workspaces that are git repositories.
 * <p>Taking a checkpoint adds nothing to the repository, and runs none of its hooks or filters. It includes an unfinished merge, whose
 * prepared message becomes {@code Merge commit 'ID'} when it is restored. LFS content that the repository already has is not stored, but fetched
 * again. Edits of files marked {@code assume-unchanged} or {@code skip-worktree} stay out of the changes and of commits, but a fork gets them.
 * @param sessionId Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.
 * @param seq Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.
 * @param ts Time of the event, in Unix milliseconds.
 * @param turnId Turn before or after which it was taken. Absent between turns. Optional.
 * @param moment Occasion of the checkpoint. {@code other} is a new clone, a review, a commit or a rewind. Values: {@code before_turn}, {@code after_turn}, {@code other}.
 * @param checkpoint ID of the checkpoint. Equal states have equal IDs.
 * @param tree Tree of the working files.
 * @param head Commit that was checked out; null if the branch has no commit yet.
 * @param branch Branch that was checked out. Absent if HEAD was detached. Optional.
 * @param skipped Paths that it does not contain, at most {@code rewindPaths}. Absent if there are none. Optional.
 * @param changedPaths Paths of the files that the running turn has changed since the previous checkpoint, up to {@code changedPathsBytes}. Absent if none is known. Optional.
 */
public record CheckpointCreated(
    String sessionId,
    long seq,
    long ts,
    String turnId,
    String moment,
    String checkpoint,
    String tree,
    @JsonInclude String head,
    String branch,
    List<SkippedPath> skipped,
    List<String> changedPaths) implements DurableEvent, SessionStreamEvent {
  /** Always {@code checkpoint.created}. */
  @JsonProperty("type") public String type() { return "checkpoint.created"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private long seq;
    private long ts;
    private String turnId;
    private String moment;
    private String checkpoint;
    private String tree;
    private String head;
    private String branch;
    private List<SkippedPath> skipped;
    private List<String> changedPaths;

    private Builder() {}

    /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Time of the event, in Unix milliseconds. */
    public Builder ts(long value) { this.ts = value; return this; }
    /** Turn before or after which it was taken. Absent between turns. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Occasion of the checkpoint. {@code other} is a new clone, a review, a commit or a rewind. Values: {@code before_turn}, {@code after_turn}, {@code other}. */
    public Builder moment(String value) { this.moment = value; return this; }
    /** ID of the checkpoint. Equal states have equal IDs. */
    public Builder checkpoint(String value) { this.checkpoint = value; return this; }
    /** Tree of the working files. */
    public Builder tree(String value) { this.tree = value; return this; }
    /** Commit that was checked out; null if the branch has no commit yet. */
    public Builder head(String value) { this.head = value; return this; }
    /** Branch that was checked out. Absent if HEAD was detached. Optional. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** Paths that it does not contain, at most {@code rewindPaths}. Absent if there are none. Optional. */
    public Builder skipped(List<SkippedPath> value) { this.skipped = value; return this; }
    /** Paths of the files that the running turn has changed since the previous checkpoint, up to {@code changedPathsBytes}. Absent if none is known. Optional. */
    public Builder changedPaths(List<String> value) { this.changedPaths = value; return this; }

    public CheckpointCreated build() { return new CheckpointCreated(sessionId, seq, ts, turnId, moment, checkpoint, tree, head, branch, skipped, changedPaths); }
  }
}
