// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A field of a session has changed, for example its name, project, metadata or branch. That includes the automatic name that a session
 * gets from its first prompt.
 * <p>Two connections do not get the event for that first name: the one that sends the prompt, and one that has left the session before. They
 * find the name with {@code list_sessions} after the turn, or with {@code watch_sessions}. All connections get a later name that an agent or a model
 * has chosen.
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
