// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An attempt to send a delivery.
 * @param at Time at which the attempt began.
 * @param durationMs Duration until the endpoint answered or the attempt failed, in milliseconds.
 * @param status HTTP status of the answer. Absent if there was none. Optional.
 * @param error Cause of the failure. Absent if the attempt succeeded. Optional.
 * @param response First part of the body of the response. Absent if it was empty. Optional.
 */
public record WebhookAttempt(
    Instant at,
    long durationMs,
    Long status,
    String error,
    String response) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Instant at;
    private long durationMs;
    private Long status;
    private String error;
    private String response;

    private Builder() {}

    /** Time at which the attempt began. */
    public Builder at(Instant value) { this.at = value; return this; }
    /** Duration until the endpoint answered or the attempt failed, in milliseconds. */
    public Builder durationMs(long value) { this.durationMs = value; return this; }
    /** HTTP status of the answer. Absent if there was none. Optional. */
    public Builder status(long value) { this.status = value; return this; }
    /** Cause of the failure. Absent if the attempt succeeded. Optional. */
    public Builder error(String value) { this.error = value; return this; }
    /** First part of the body of the response. Absent if it was empty. Optional. */
    public Builder response(String value) { this.response = value; return this; }

    public WebhookAttempt build() { return new WebhookAttempt(at, durationMs, status, error, response); }
  }
}
