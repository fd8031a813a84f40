// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reason why a run has failed.
 * @param code Code of the turn's error. {@code UPSTREAM_TIMEOUT} if the run exceeded {@code timeoutMinutes}, {@code BUDGET_EXCEEDED} if it exceeded a cost limit,
 * {@code OUTPUT_INVALID} if the {@code stopReason} of its {@code turn_complete} is not {@code end_turn}, or that event has an {@code emptyReason}. See {@link ErrorCode}.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 */
public record RunError(
    String code,
    String message) {}
