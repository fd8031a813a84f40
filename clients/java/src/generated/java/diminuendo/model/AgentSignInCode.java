// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A code that completes a sign-in.
 * @param code The code that the linked page shows.
 */
public record AgentSignInCode(
    String code) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "AgentSignInCode[code=" + "***" + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String code;

    private Builder() {}

    /** The code that the linked page shows. */
    public Builder code(String value) { this.code = value; return this; }

    public AgentSignInCode build() { return new AgentSignInCode(Objects.requireNonNull(code, "code is required")); }
  }
}
