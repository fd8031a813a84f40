// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A turn that failed.
 * @param turnId Turn ID, assigned by the gateway.
 * @param code Machine-readable error code. {@code GATEWAY_RESTARTED} if the end of the gateway interrupted the turn. See {@link ErrorCode}.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 */
public record FailedTurn(
    String turnId,
    String code,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;
    private String code;
    private String message;

    private Builder() {}

    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Machine-readable error code. {@code GATEWAY_RESTARTED} if the end of the gateway interrupted the turn. See {@link ErrorCode}. */
    public Builder code(String value) { this.code = value; return this; }
    /** Human-readable error message. Never contains a stack trace, a server path or a secret. */
    public Builder message(String value) { this.message = value; return this; }

    public FailedTurn build() { return new FailedTurn(turnId, code, message); }
  }
}
