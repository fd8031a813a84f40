// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reason why a run has failed.
 * <p>A run or step also fails with {@code OUTPUT_INVALID} if a push to the repository of its project fails. A later successful push makes up for
 * that, except for a tag or a deletion that the gateway has rejected. Pushes to other repositories do not count. No push counts with the
 * post {@code pullRequest}, where the gateway pushes the work itself.
 * @param code Code of the turn's error. {@code UPSTREAM_TIMEOUT} if the run exceeded {@code timeoutMinutes}, {@code BUDGET_EXCEEDED} if it exceeded a cost limit,
 * {@code OUTPUT_INVALID} if the {@code stopReason} of its {@code turn_complete} is not {@code end_turn}, or that event has an {@code emptyReason}. See {@link ErrorCode}.
 * @param message Human-readable error message. Never contains a stack trace, a server path or a secret.
 */
public record RunError(
    String code,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String code;
    private String message;

    private Builder() {}

    /**
     * Code of the turn's error. {@code UPSTREAM_TIMEOUT} if the run exceeded {@code timeoutMinutes}, {@code BUDGET_EXCEEDED} if it exceeded a cost limit,
     * {@code OUTPUT_INVALID} if the {@code stopReason} of its {@code turn_complete} is not {@code end_turn}, or that event has an {@code emptyReason}. See {@link ErrorCode}.
     */
    public Builder code(String value) { this.code = value; return this; }
    /** Human-readable error message. Never contains a stack trace, a server path or a secret. */
    public Builder message(String value) { this.message = value; return this; }

    public RunError build() { return new RunError(code, message); }
  }
}
