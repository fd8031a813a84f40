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
    String message) {}
