// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for running dead jobs again.
 * @param type Type of the jobs.
 */
public record JobRetry(
    String type) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String type;

    private Builder() {}

    /** Type of the jobs. */
    public Builder type(String value) { this.type = value; return this; }

    public JobRetry build() { return new JobRetry(Objects.requireNonNull(type, "type is required")); }
  }
}
