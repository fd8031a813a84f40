// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * An invalid field of a message or request.
 * @param path JSON Pointer (RFC 6901) to the field. Empty for the message as a whole.
 * @param message The rule that the field violates.
 */
public record ErrorDetail(
    String path,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String message;

    private Builder() {}

    /** JSON Pointer (RFC 6901) to the field. Empty for the message as a whole. */
    public Builder path(String value) { this.path = value; return this; }
    /** The rule that the field violates. */
    public Builder message(String value) { this.message = value; return this; }

    public ErrorDetail build() { return new ErrorDetail(path, message); }
  }
}
