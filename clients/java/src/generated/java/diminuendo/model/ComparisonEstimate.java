// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Credits and test runs that a comparison needs.
 * @param reservedCredits Credits that all attempts reserve together. Absent if they reserve none. Optional.
 * @param attempts The attempts, in the order of the request.
 * @param testRuns Maximum number of test runs: (n + 1)² for n attempts, or 0 without a test command.
 * @param testCommand Test command of the repository. Optional.
 * @param hint Advice for people, such as how to add a test command. Optional.
 */
public record ComparisonEstimate(
    String reservedCredits,
    List<AttemptEstimate> attempts,
    long testRuns,
    String testCommand,
    String hint) {}
