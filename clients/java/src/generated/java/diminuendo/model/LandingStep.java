// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An entry in the history of a landing.
 * @param at Time of the step.
 * @param kind Kind of the step. {@code flaky} is a failure that did not repeat, and {@code fixed} a result of the fix command or of a merge with a fork. Values: {@code approved}, {@code task}, {@code rejected}, {@code passed}, {@code failed}, {@code flaky}, {@code fixed}, {@code repair}, {@code review}, {@code pushed}, {@code rerun}, {@code waiting}, {@code held}, {@code ended}.
 * @param text Description for people.
 * @param output Excerpt of the output of a failed test run or fix command. Lists of landings omit it. Optional.
 */
public record LandingStep(
    Instant at,
    String kind,
    String text,
    String output) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Instant at;
    private String kind;
    private String text;
    private String output;

    private Builder() {}

    /** Time of the step. */
    public Builder at(Instant value) { this.at = value; return this; }
    /** Kind of the step. {@code flaky} is a failure that did not repeat, and {@code fixed} a result of the fix command or of a merge with a fork. Values: {@code approved}, {@code task}, {@code rejected}, {@code passed}, {@code failed}, {@code flaky}, {@code fixed}, {@code repair}, {@code review}, {@code pushed}, {@code rerun}, {@code waiting}, {@code held}, {@code ended}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Description for people. */
    public Builder text(String value) { this.text = value; return this; }
    /** Excerpt of the output of a failed test run or fix command. Lists of landings omit it. Optional. */
    public Builder output(String value) { this.output = value; return this; }

    public LandingStep build() { return new LandingStep(at, kind, text, output); }
  }
}
