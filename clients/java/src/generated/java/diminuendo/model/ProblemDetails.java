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
    TurnResult turn) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String type;
    private String title;
    private long status;
    private String code;
    private String detail;
    private String instance;
    private List<ErrorDetail> details;
    private Long retryAfterMs;
    private TurnResult turn;

    private Builder() {}

    /** Always {@code about:blank}. Use {@code code} to distinguish errors. */
    public Builder type(String value) { this.type = value; return this; }
    /** Name of the HTTP status, for example {@code Not Found}. */
    public Builder title(String value) { this.title = value; return this; }
    /** HTTP status code. */
    public Builder status(long value) { this.status = value; return this; }
    /** Identifies the kind of error. Clients should rely on it and not on {@code detail}. See {@link ErrorCode}. */
    public Builder code(String value) { this.code = value; return this; }
    /** Human-readable error message. */
    public Builder detail(String value) { this.detail = value; return this; }
    /** ID of the request, as in the header {@code X-Request-Id}. */
    public Builder instance(String value) { this.instance = value; return this; }
    /** Invalid fields of the request. Each {@code path} begins with {@code /body}, {@code /query}, {@code /path} or {@code /headers}. Optional. */
    public Builder details(List<ErrorDetail> value) { this.details = value; return this; }
    /** Time to wait before retrying, in milliseconds. Optional. */
    public Builder retryAfterMs(long value) { this.retryAfterMs = value; return this; }
    /** Result so far, if {@code POST /api/v1/turns} fails after its turn was accepted. Optional. */
    public Builder turn(TurnResult value) { this.turn = value; return this; }

    public ProblemDetails build() { return new ProblemDetails(type, title, status, code, detail, instance, details, retryAfterMs, turn); }
  }
}
