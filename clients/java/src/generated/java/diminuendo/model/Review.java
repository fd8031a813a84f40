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
 * <li>{@code waiting}: the reviewer needs a permission or an answer in its session.
 * <li>{@code testing}: the gateway runs the tests of the findings.
 * <li>{@code ready}: the results are complete.
 * <li>{@code fixing}: the author has received findings, and its turn has not ended.
 * <li>{@code confirming}: the gateway runs the reviewer's tests on the present files.
 * <li>{@code stopped}: a user has stopped it before its findings were tested.
 * <li>{@code failed}: it has no findings, and {@code message} has the reason.
 * </ul> See {@link ReviewState}.
 * @param agentType Agent that reviews.
 * @param reviewerSessionId Session of the reviewer, which has {@code metadata.review} and is archived when the reviewer ends. Absent until it exists. Optional.
 * @param checkpoint Checkpoint with the reviewed files, to which the lines of the findings refer.
 * @param isOutdated Whether the files have changed since the review, or since its tests last ran.
 * @param isAutomatic Whether the repository's {@code autoReview} has started it.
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
    Instant updatedAt) {}
