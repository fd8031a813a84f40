// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A session was deleted, or the caller cannot see it any longer. Connections that had joined it receive no further events from it.
 * @param ref The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional.
 * @param sessionId The deleted session.
 */
public record SessionDeleted(
    String ref,
    String sessionId) implements SessionStreamEvent, ActivityStreamEvent {
  /** Always {@code session_deleted}. */
  @JsonProperty("type") public String type() { return "session_deleted"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String ref;
    private String sessionId;

    private Builder() {}

    /** The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional. */
    public Builder ref(String value) { this.ref = value; return this; }
    /** The deleted session. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }

    public SessionDeleted build() { return new SessionDeleted(ref, sessionId); }
  }
}
