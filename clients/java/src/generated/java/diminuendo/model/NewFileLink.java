// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for signing a link.
 * @param expiresInSeconds Time for which the link is valid, in seconds. Default: {@code 300}. Optional.
 */
public record NewFileLink(
    Long expiresInSeconds) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long expiresInSeconds;

    private Builder() {}

    /** Time for which the link is valid, in seconds. Default: {@code 300}. Optional. */
    public Builder expiresInSeconds(long value) { this.expiresInSeconds = value; return this; }

    public NewFileLink build() { return new NewFileLink(expiresInSeconds); }
  }
}
