// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reason why a draft has plain texts.
 * @param code Error codes of the gateway: on {@code /ws}, over REST, on {@code /acp}, and for turns that fail. On {@code /acp}, {@code error.code} is the number
 * and {@code error.data.code} the name. Several names may share a number. See {@link ErrorCode}.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 */
public record DraftProblem(
    String code,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String code;
    private String message;

    private Builder() {}

    /**
     * Error codes of the gateway: on {@code /ws}, over REST, on {@code /acp}, and for turns that fail. On {@code /acp}, {@code error.code} is the number
     * and {@code error.data.code} the name. Several names may share a number. See {@link ErrorCode}.
     */
    public Builder code(String value) { this.code = value; return this; }
    /** Human-readable error message. Never contains a stack trace, a server path or a secret. */
    public Builder message(String value) { this.message = value; return this; }

    public DraftProblem build() { return new DraftProblem(code, message); }
  }
}
