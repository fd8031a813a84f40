// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of the readiness probe.
 * @param status {@code failed} if a required dependency is unavailable. Values: {@code ok}, {@code failed}.
 * @param checks Results for the individual dependencies.
 */
public record Readiness(
    String status,
    List<DependencyCheck> checks) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String status;
    private List<DependencyCheck> checks;

    private Builder() {}

    /** {@code failed} if a required dependency is unavailable. Values: {@code ok}, {@code failed}. */
    public Builder status(String value) { this.status = value; return this; }
    /** Results for the individual dependencies. */
    public Builder checks(List<DependencyCheck> value) { this.checks = value; return this; }

    public Readiness build() { return new Readiness(status, checks); }
  }
}
