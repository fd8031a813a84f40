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
    String message) {}
