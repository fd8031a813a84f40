// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * The name of a session's branch.
 * @param name Name under which the session's work is pushed, proposed and delivered.
 */
public record BranchName(
    String name) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;

    private Builder() {}

    /** Name under which the session's work is pushed, proposed and delivered. */
    public Builder name(String value) { this.name = value; return this; }

    public BranchName build() { return new BranchName(Objects.requireNonNull(name, "name is required")); }
  }
}
