// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * State of the channels by which the caller can be reached.
 * @param email Address that emails are sent to; null if there is no SMTP server, or the person has no confirmed address.
 * @param pushDevices Number of browsers that have registered for push messages.
 * @param pushKey Public key (VAPID) with which browsers register, in URL-safe Base64.
 */
public record ReachableChannels(
    @JsonInclude String email,
    long pushDevices,
    String pushKey) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String email;
    private long pushDevices;
    private String pushKey;

    private Builder() {}

    /** Address that emails are sent to; null if there is no SMTP server, or the person has no confirmed address. */
    public Builder email(String value) { this.email = value; return this; }
    /** Number of browsers that have registered for push messages. */
    public Builder pushDevices(long value) { this.pushDevices = value; return this; }
    /** Public key (VAPID) with which browsers register, in URL-safe Base64. */
    public Builder pushKey(String value) { this.pushKey = value; return this; }

    public ReachableChannels build() { return new ReachableChannels(email, pushDevices, pushKey); }
  }
}
