// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * The latest failure of a connection.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 * @param at Time of the failure.
 */
public record IntegrationFailure(
    String message,
    Instant at) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String message;
    private Instant at;

    private Builder() {}

    /** Human-readable error message. Never contains a stack trace, a server path or a secret. */
    public Builder message(String value) { this.message = value; return this; }
    /** Time of the failure. */
    public Builder at(Instant value) { this.at = value; return this; }

    public IntegrationFailure build() { return new IntegrationFailure(message, at); }
  }
}
