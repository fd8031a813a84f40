// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A wait for a model whose endpoint accepts no requests at present. It ends at {@code retryAt}, or earlier if the turn ends.
 * @param reason Cause of the wait.
 * <ul>
 * <li>{@code overloaded}: the endpoint is overloaded or temporarily unavailable.
 * <li>{@code rate_limited}: the agent's key has reached a rate limit.
 * </ul>
 * @param retryAt Time at which the agent sends its request again, in Unix milliseconds.
 * @param message Explanation given by the endpoint. Absent if it gave none. Optional.
 */
public record ModelRetry(
    String reason,
    long retryAt,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String reason;
    private long retryAt;
    private String message;

    private Builder() {}

    /**
     * Cause of the wait.
     * <ul>
     * <li>{@code overloaded}: the endpoint is overloaded or temporarily unavailable.
     * <li>{@code rate_limited}: the agent's key has reached a rate limit.
     * </ul>
     */
    public Builder reason(String value) { this.reason = value; return this; }
    /** Time at which the agent sends its request again, in Unix milliseconds. */
    public Builder retryAt(long value) { this.retryAt = value; return this; }
    /** Explanation given by the endpoint. Absent if it gave none. Optional. */
    public Builder message(String value) { this.message = value; return this; }

    public ModelRetry build() { return new ModelRetry(reason, retryAt, message); }
  }
}
