// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The name, project or metadata of a session was changed.
 * @param ref The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional.
 * @param session The session after the change.
 */
public record SessionUpdated(
    String ref,
    Session session) implements ActivityStreamEvent {
  /** Always {@code session_updated}. */
  @JsonProperty("type") public String type() { return "session_updated"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String ref;
    private Session session;

    private Builder() {}

    /** The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional. */
    public Builder ref(String value) { this.ref = value; return this; }
    /** The session after the change. */
    public Builder session(Session value) { this.session = value; return this; }

    public SessionUpdated build() { return new SessionUpdated(ref, session); }
  }
}
