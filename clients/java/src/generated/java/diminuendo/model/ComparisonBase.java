// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The code before the task.
 * @param tests Runs of that code, one for each set of tests.
 */
public record ComparisonBase(
    List<TestRun> tests) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<TestRun> tests;

    private Builder() {}

    /** Runs of that code, one for each set of tests. */
    public Builder tests(List<TestRun> value) { this.tests = value; return this; }

    public ComparisonBase build() { return new ComparisonBase(tests); }
  }
}
