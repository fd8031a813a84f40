// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
import diminuendo.OrNull;
import java.util.List;
import java.util.Objects;

/**
 * A message of an AG-UI thread.
 * @param id ID of the message. A prompt with a known ID and other content is an edit.
 * @param role Author of the message, such as {@code user} or {@code assistant}.
 * @param content Content of the message. That of a prompt is a text, or a list of parts: text, images, audio, video and documents. Optional.
 * @param toolCalls Tool calls of a message of the {@code assistant}. Optional.
 * @param toolCallId Call that a message of the role {@code tool} answers. Optional.
 * @param error Reason why that call has failed in the front end. Optional.
 * @param metadata Has {@code failed: true} if that call has failed in the session. Optional.
 */
public record AgUiMessage(
    String id,
    String role,
    OrNull<Object> content,
    OrNull<List<Object>> toolCalls,
    OrNull<String> toolCallId,
    OrNull<String> error,
    JsonNode metadata) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String role;
    private OrNull<Object> content;
    private OrNull<List<Object>> toolCalls;
    private OrNull<String> toolCallId;
    private OrNull<String> error;
    private JsonNode metadata;

    private Builder() {}

    /** ID of the message. A prompt with a known ID and other content is an edit. */
    public Builder id(String value) { this.id = value; return this; }
    /** Author of the message, such as {@code user} or {@code assistant}. */
    public Builder role(String value) { this.role = value; return this; }
    /** Content of the message. That of a prompt is a text, or a list of parts: text, images, audio, video and documents. Optional. */
    public Builder content(Object value) { this.content = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code content}. */
    public Builder contentAsNull() { this.content = new OrNull<>(null); return this; }
    /** Tool calls of a message of the {@code assistant}. Optional. */
    public Builder toolCalls(List<Object> value) { this.toolCalls = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code toolCalls}. */
    public Builder toolCallsAsNull() { this.toolCalls = new OrNull<>(null); return this; }
    /** Call that a message of the role {@code tool} answers. Optional. */
    public Builder toolCallId(String value) { this.toolCallId = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code toolCallId}. */
    public Builder toolCallIdAsNull() { this.toolCallId = new OrNull<>(null); return this; }
    /** Reason why that call has failed in the front end. Optional. */
    public Builder error(String value) { this.error = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code error}. */
    public Builder errorAsNull() { this.error = new OrNull<>(null); return this; }
    /** Has {@code failed: true} if that call has failed in the session. Optional. */
    public Builder metadata(Object value) { this.metadata = Json.tree(value); return this; }

    public AgUiMessage build() { return new AgUiMessage(Objects.requireNonNull(id, "id is required"), Objects.requireNonNull(role, "role is required"), content, toolCalls, toolCallId, error, metadata); }
  }
}
