// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of a finding's test on one version of the files.
 * @param outcome <ul>
 * <li>{@code failed}: a test of the file has failed, by an assertion or by an error from the tested code.
 * <li>{@code passed}: it has run and passed.
 * <li>{@code incompatible}: it names something that these files do not have.
 * <li>{@code inconclusive}: it does not load, fails because of an error in the test, is flaky, or has not run.
 * </ul>
 * @param message Reason why the test has neither failed nor passed. After a fix, also a warning that other tests now fail. Optional.
 * @param output Output of the test command. Of a long one, the part that the test has added; gaps are marked.
 */
public record FindingRun(
    String outcome,
    String message,
    String output) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String outcome;
    private String message;
    private String output;

    private Builder() {}

    /**
     * <ul>
     * <li>{@code failed}: a test of the file has failed, by an assertion or by an error from the tested code.
     * <li>{@code passed}: it has run and passed.
     * <li>{@code incompatible}: it names something that these files do not have.
     * <li>{@code inconclusive}: it does not load, fails because of an error in the test, is flaky, or has not run.
     * </ul>
     */
    public Builder outcome(String value) { this.outcome = value; return this; }
    /** Reason why the test has neither failed nor passed. After a fix, also a warning that other tests now fail. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** Output of the test command. Of a long one, the part that the test has added; gaps are marked. */
    public Builder output(String value) { this.output = value; return this; }

    public FindingRun build() { return new FindingRun(outcome, message, output); }
  }
}
