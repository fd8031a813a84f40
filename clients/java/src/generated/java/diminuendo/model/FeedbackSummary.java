// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Summary of the feedback on a pull request.
 * @param comments Number of threads whose {@code status} is {@code new}.
 * @param checks Number of failed checks that the agent has not received.
 * @param version Opaque value that changes whenever the feedback does.
 * @param sent Threads and checks that the agent has received.
 */
public record FeedbackSummary(
    long comments,
    long checks,
    String version,
    List<String> sent) {}
