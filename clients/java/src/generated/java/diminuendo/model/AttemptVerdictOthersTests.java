// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Results of its code on the tests of the other attempts.
 * @param passed Number of attempts whose tests it passes.
 * @param failed Number of attempts whose tests it fails.
 * @param inconclusive Number of attempts whose tests give no verdict on it.
 */
public record AttemptVerdictOthersTests(
    long passed,
    long failed,
    long inconclusive) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long passed;
    private long failed;
    private long inconclusive;

    private Builder() {}

    /** Number of attempts whose tests it passes. */
    public Builder passed(long value) { this.passed = value; return this; }
    /** Number of attempts whose tests it fails. */
    public Builder failed(long value) { this.failed = value; return this; }
    /** Number of attempts whose tests give no verdict on it. */
    public Builder inconclusive(long value) { this.inconclusive = value; return this; }

    public AttemptVerdictOthersTests build() { return new AttemptVerdictOthersTests(passed, failed, inconclusive); }
  }
}
