// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * Attempts at one task, with the results of each attempt's code on the existing tests and on the tests of every attempt.
 * @param id ID of a comparison, assigned by the gateway.
 * @param sessionId Session that the attempts were forked from. The comparison is visible to those who can see this session.
 * @param name Display name of the comparison.
 * @param text Prompt that every attempt received.
 * @param state State of a comparison.
 * <ul>
 * <li>{@code running}: at least one attempt has not ended.
 * <li>{@code testing}: all attempts have ended, and test runs remain.
 * <li>{@code ready}: the results are complete.
 * <li>{@code stopped}: a user has stopped it.
 * <li>{@code kept}: a user has kept one attempt.
 * </ul> See {@link ComparisonState}.
 * @param round Number of the round that the results belong to. Feedback and retesting each begin a new one.
 * @param repositoryId Registered repository of the session. Optional.
 * @param testCommand Test command of this round. Without one, only changes and cost are compared. Optional.
 * @param hint Advice for people, such as how to add a test command. Optional.
 * @param keptSessionId Session of the attempt that was kept. Optional.
 * @param createdBy User who started the comparison.
 * @param createdAt Time of the start.
 * @param updatedAt Time of the last change.
 * @param base The code before the task.
 * @param attempts The attempts, in the order of the request.
 */
public record Comparison(
    String id,
    String sessionId,
    String name,
    String text,
    String state,
    long round,
    String repositoryId,
    String testCommand,
    String hint,
    String keptSessionId,
    String createdBy,
    Instant createdAt,
    Instant updatedAt,
    ComparisonBase base,
    List<Attempt> attempts) {}
