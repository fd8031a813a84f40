// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A second agent's review of the changes of a session.
 * @param id ID of a review, assigned by the gateway.
 * @param sessionId Session whose work is reviewed. Those who can see it can see the review.
 * @param state State of a review.
 * <ul>
 * <li>{@code reviewing}: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
 * <li>{@code waiting}: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
 * <li>{@code testing}: the gateway runs the tests of the findings.
 * <li>{@code ready}: the results are complete.
 * <li>{@code fixing}: the author has received findings, and its turn has not ended.
 * <li>{@code confirming}: the gateway runs the reviewer's tests on the present files.
 * <li>{@code stopped}: a user has stopped it before its findings were tested.
 * <li>{@code failed}: it has no findings, and {@code message} has the reason.
 * </ul> See {@link ReviewState}.
 * @param needsPerson True if the state is {@code fixing}, and the author waits for an answer, or in a pause that does not end by itself. Optional.
 * @param agentType Agent that reviews.
 * @param reviewerSessionId Session of the reviewer, which has {@code metadata.review} and is archived when the reviewer ends. Absent until it exists. Optional.
 * @param checkpoint Checkpoint with the reviewed files, to which the lines of the findings refer.
 * @param isOutdated Whether the files have changed since the review, or since its tests last ran.
 * @param isAutomatic Whether the repository's {@code autoReview} or a landing has started it.
 * @param testCommand Command that runs the tests. Without one, all findings are unchecked. Optional.
 * @param message Reason why the review has failed, or why findings were not sent or confirmed. Optional.
 * @param findings The findings: reproduced ones, then unchecked ones, then those that were not reproduced, each by severity.
 * @param usage Sum of the usage of the reviewer's turns. Optional.
 * @param createdBy User who started the review, or the turn that it follows.
 * @param createdAt Time of the start.
 * @param updatedAt Time of the last change.
 */
public record Review(
    String id,
    String sessionId,
    String state,
    Boolean needsPerson,
    String agentType,
    String reviewerSessionId,
    String checkpoint,
    boolean isOutdated,
    boolean isAutomatic,
    String testCommand,
    String message,
    List<Finding> findings,
    TurnUsage usage,
    String createdBy,
    Instant createdAt,
    Instant updatedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String sessionId;
    private String state;
    private Boolean needsPerson;
    private String agentType;
    private String reviewerSessionId;
    private String checkpoint;
    private boolean isOutdated;
    private boolean isAutomatic;
    private String testCommand;
    private String message;
    private List<Finding> findings;
    private TurnUsage usage;
    private String createdBy;
    private Instant createdAt;
    private Instant updatedAt;

    private Builder() {}

    /** ID of a review, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** Session whose work is reviewed. Those who can see it can see the review. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /**
     * State of a review.
     * <ul>
     * <li>{@code reviewing}: the reviewer works. A review returns to this state once if the reviewer has to repair tests.
     * <li>{@code waiting}: the reviewer needs a permission or an answer in its session, or has a pause that only a person ends.
     * <li>{@code testing}: the gateway runs the tests of the findings.
     * <li>{@code ready}: the results are complete.
     * <li>{@code fixing}: the author has received findings, and its turn has not ended.
     * <li>{@code confirming}: the gateway runs the reviewer's tests on the present files.
     * <li>{@code stopped}: a user has stopped it before its findings were tested.
     * <li>{@code failed}: it has no findings, and {@code message} has the reason.
     * </ul> See {@link ReviewState}.
     */
    public Builder state(String value) { this.state = value; return this; }
    /** True if the state is {@code fixing}, and the author waits for an answer, or in a pause that does not end by itself. Optional. */
    public Builder needsPerson(boolean value) { this.needsPerson = value; return this; }
    /** Agent that reviews. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Session of the reviewer, which has {@code metadata.review} and is archived when the reviewer ends. Absent until it exists. Optional. */
    public Builder reviewerSessionId(String value) { this.reviewerSessionId = value; return this; }
    /** Checkpoint with the reviewed files, to which the lines of the findings refer. */
    public Builder checkpoint(String value) { this.checkpoint = value; return this; }
    /** Whether the files have changed since the review, or since its tests last ran. */
    public Builder isOutdated(boolean value) { this.isOutdated = value; return this; }
    /** Whether the repository's {@code autoReview} or a landing has started it. */
    public Builder isAutomatic(boolean value) { this.isAutomatic = value; return this; }
    /** Command that runs the tests. Without one, all findings are unchecked. Optional. */
    public Builder testCommand(String value) { this.testCommand = value; return this; }
    /** Reason why the review has failed, or why findings were not sent or confirmed. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** The findings: reproduced ones, then unchecked ones, then those that were not reproduced, each by severity. */
    public Builder findings(List<Finding> value) { this.findings = value; return this; }
    /** Sum of the usage of the reviewer's turns. Optional. */
    public Builder usage(TurnUsage value) { this.usage = value; return this; }
    /** User who started the review, or the turn that it follows. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time of the start. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time of the last change. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }

    public Review build() { return new Review(id, sessionId, state, needsPerson, agentType, reviewerSessionId, checkpoint, isOutdated, isAutomatic, testCommand, message, findings, usage, createdBy, createdAt, updatedAt); }
  }
}
