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
    String hint) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String reservedCredits;
    private List<AttemptEstimate> attempts;
    private long testRuns;
    private String testCommand;
    private String hint;

    private Builder() {}

    /** Credits that all attempts reserve together. Absent if they reserve none. Optional. */
    public Builder reservedCredits(String value) { this.reservedCredits = value; return this; }
    /** The attempts, in the order of the request. */
    public Builder attempts(List<AttemptEstimate> value) { this.attempts = value; return this; }
    /** Maximum number of test runs: (n + 1)² for n attempts, or 0 without a test command. */
    public Builder testRuns(long value) { this.testRuns = value; return this; }
    /** Test command of the repository. Optional. */
    public Builder testCommand(String value) { this.testCommand = value; return this; }
    /** Advice for people, such as how to add a test command. Optional. */
    public Builder hint(String value) { this.hint = value; return this; }

    public ComparisonEstimate build() { return new ComparisonEstimate(reservedCredits, attempts, testRuns, testCommand, hint); }
  }
}
