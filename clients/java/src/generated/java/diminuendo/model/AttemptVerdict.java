// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Summary of the test runs that concern an attempt.
 * @param existingTests Result of its code on the tests from before the task. {@code failed_before}: they fail without its change as well. Values: {@code passed}, {@code failed}, {@code failed_before}, {@code unknown}.
 * @param ownTests Evidence from the attempt's own tests.
 * <ul>
 * <li>{@code fail_before}: they pass with its change and fail without it.
 * <li>{@code need_change}: they pass with its change, and without it only lack its new names.
 * <li>{@code pass_before}: they also pass without its change, and so prove nothing about it.
 * <li>{@code failing}: they fail with its change.
 * <li>{@code none}: it has written no tests.
 * <li>{@code unknown}: a run has no result.
 * </ul>
 * @param othersTests Results of its code on the tests of the other attempts.
 */
public record AttemptVerdict(
    String existingTests,
    String ownTests,
    AttemptVerdictOthersTests othersTests) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String existingTests;
    private String ownTests;
    private AttemptVerdictOthersTests othersTests;

    private Builder() {}

    /** Result of its code on the tests from before the task. {@code failed_before}: they fail without its change as well. Values: {@code passed}, {@code failed}, {@code failed_before}, {@code unknown}. */
    public Builder existingTests(String value) { this.existingTests = value; return this; }
    /**
     * Evidence from the attempt's own tests.
     * <ul>
     * <li>{@code fail_before}: they pass with its change and fail without it.
     * <li>{@code need_change}: they pass with its change, and without it only lack its new names.
     * <li>{@code pass_before}: they also pass without its change, and so prove nothing about it.
     * <li>{@code failing}: they fail with its change.
     * <li>{@code none}: it has written no tests.
     * <li>{@code unknown}: a run has no result.
     * </ul>
     */
    public Builder ownTests(String value) { this.ownTests = value; return this; }
    /** Results of its code on the tests of the other attempts. */
    public Builder othersTests(AttemptVerdictOthersTests value) { this.othersTests = value; return this; }

    public AttemptVerdict build() { return new AttemptVerdict(existingTests, ownTests, othersTests); }
  }
}
