// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A version of an agent program.
 * @param version Version of the program's package.
 */
public record AgentProgramVersion(
    String version) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String version;

    private Builder() {}

    /** Version of the program's package. */
    public Builder version(String value) { this.version = value; return this; }

    public AgentProgramVersion build() { return new AgentProgramVersion(Objects.requireNonNull(version, "version is required")); }
  }
}
