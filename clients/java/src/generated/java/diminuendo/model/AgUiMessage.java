// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.Objects;

/**
 * A message of an AG-UI thread.
 * @param id ID of the message. A session runs at most one turn for each value.
 * @param role Author of the message, such as {@code user} or {@code assistant}.
 * @param content Content of the message. That of a prompt is a text, or a list of parts of the type {@code text}. Optional.
 */
public record AgUiMessage(
    String id,
    String role,
    OrNull<Object> content) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String role;
    private OrNull<Object> content;

    private Builder() {}

    /** ID of the message. A session runs at most one turn for each value. */
    public Builder id(String value) { this.id = value; return this; }
    /** Author of the message, such as {@code user} or {@code assistant}. */
    public Builder role(String value) { this.role = value; return this; }
    /** Content of the message. That of a prompt is a text, or a list of parts of the type {@code text}. Optional. */
    public Builder content(Object value) { this.content = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code content}. */
    public Builder contentAsNull() { this.content = new OrNull<>(null); return this; }

    public AgUiMessage build() { return new AgUiMessage(Objects.requireNonNull(id, "id is required"), Objects.requireNonNull(role, "role is required"), content); }
  }
}
