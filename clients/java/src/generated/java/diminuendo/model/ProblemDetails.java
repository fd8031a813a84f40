// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Problem details of an error (RFC 9457).
 * @param type Always {@code about:blank}. Use {@code code} to distinguish errors.
 * @param title Name of the HTTP status, for example {@code Not Found}.
 * @param status HTTP status code.
 * @param code Identifies the kind of error. Clients should rely on it and not on {@code detail}. See {@link ErrorCode}.
 * @param detail Human-readable error message.
 * @param instance ID of the request, as in the header {@code X-Request-Id}.
 * @param details Invalid fields of the request. Each {@code path} begins with {@code /body}, {@code /query}, {@code /path} or {@code /headers}. Optional.
 * @param retryAfterMs Time to wait before retrying, in milliseconds. Optional.
 * @param turn Result so far, if {@code POST /api/v1/turns} fails after its turn was accepted. Optional.
 */
public record ProblemDetails(
    String type,
    String title,
    long status,
    String code,
    String detail,
    String instance,
    List<ErrorDetail> details,
    Long retryAfterMs,
    TurnResult turn) {}
