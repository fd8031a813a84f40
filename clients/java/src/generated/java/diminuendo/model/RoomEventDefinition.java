// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;
import java.util.Objects;

/**
 * An event that a room accepts.
 * @param name Name of the event, unique in the room; {@code *} for all names without their own definition.
 * @param description Description of the purpose of a room or an event. Optional.
 * @param schema JSON Schema (draft 2020-12) that {@code data} has to match. {@code format} is not checked. References and the keywords {@code pattern},
 * {@code patternProperties} and {@code uniqueItems} fail with {@code INVALID_MESSAGE}, because checking them can take very long. So does a new schema with a
 * misspelt constraint, or with unknown keywords and no constraint but {@code type}. Optional.
 * @param history Storage of these events. Optional.
 * @param backendOnly Whether the event is reserved for the backend; false by default. Only the room's agents, callers with {@code room:manage}, and its creator
 * with {@code room:create} can send it. For all others, including visitors, it fails with {@code FORBIDDEN}. Optional.
 * @param droppable Whether the event may be lost so that it does not delay others, like the position of a cursor; false by default. Slow clients skip it,
 * replays and pages omit it, and a connection has a separate {@code triggersPerWindow} for such events. Fails with {@code INVALID_MESSAGE} if it has a
 * {@code history}, or if an agent names it. Optional.
 */
public record RoomEventDefinition(
    String name,
    String description,
    Map<String, Object> schema,
    RoomHistory history,
    Boolean backendOnly,
    Boolean droppable) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String description;
    private Map<String, Object> schema;
    private RoomHistory history;
    private Boolean backendOnly;
    private Boolean droppable;

    private Builder() {}

    /** Name of the event, unique in the room; {@code *} for all names without their own definition. */
    public Builder name(String value) { this.name = value; return this; }
    /** Description of the purpose of a room or an event. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /**
     * JSON Schema (draft 2020-12) that {@code data} has to match. {@code format} is not checked. References and the keywords {@code pattern},
     * {@code patternProperties} and {@code uniqueItems} fail with {@code INVALID_MESSAGE}, because checking them can take very long. So does a new schema with a
     * misspelt constraint, or with unknown keywords and no constraint but {@code type}. Optional.
     */
    public Builder schema(Map<String, Object> value) { this.schema = value; return this; }
    /** Storage of these events. Optional. */
    public Builder history(RoomHistory value) { this.history = value; return this; }
    /**
     * Whether the event is reserved for the backend; false by default. Only the room's agents, callers with {@code room:manage}, and its creator
     * with {@code room:create} can send it. For all others, including visitors, it fails with {@code FORBIDDEN}. Optional.
     */
    public Builder backendOnly(boolean value) { this.backendOnly = value; return this; }
    /**
     * Whether the event may be lost so that it does not delay others, like the position of a cursor; false by default. Slow clients skip it,
     * replays and pages omit it, and a connection has a separate {@code triggersPerWindow} for such events. Fails with {@code INVALID_MESSAGE} if it has a
     * {@code history}, or if an agent names it. Optional.
     */
    public Builder droppable(boolean value) { this.droppable = value; return this; }

    public RoomEventDefinition build() { return new RoomEventDefinition(Objects.requireNonNull(name, "name is required"), description, schema, history, backendOnly, droppable); }
  }
}
