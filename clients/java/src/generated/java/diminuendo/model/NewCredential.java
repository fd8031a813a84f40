// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for creating or replacing a credential.
 * @param value Value of the credential, without null characters. It is stored encrypted and never returned. Agents receive it before their next turn.
 */
public record NewCredential(
    String value) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "NewCredential[value=" + "***" + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String value;

    private Builder() {}

    /** Value of the credential, without null characters. It is stored encrypted and never returned. Agents receive it before their next turn. */
    public Builder value(String value) { this.value = value; return this; }

    public NewCredential build() { return new NewCredential(Objects.requireNonNull(value, "value is required")); }
  }
}
