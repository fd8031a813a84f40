// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A session was unarchived.
 * @param ref The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional.
 * @param session The unarchived session.
 */
public record SessionUnarchived(
    String ref,
    Session session) implements ActivityStreamEvent {
  /** Always {@code session_unarchived}. */
  @JsonProperty("type") public String type() { return "session_unarchived"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String ref;
    private Session session;

    private Builder() {}

    /** The {@code ref} of the message that this event answers. Absent if that message had none, and in announcements. Optional. */
    public Builder ref(String value) { this.ref = value; return this; }
    /** The unarchived session. */
    public Builder session(Session value) { this.session = value; return this; }

    public SessionUnarchived build() { return new SessionUnarchived(ref, session); }
  }
}
