// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.Map;

/**
 * A project groups sessions. Stored as the entry {@code project} in the project's configuration scope.
 * @param id Project ID, assigned by the gateway.
 * @param name Display name of a project.
 * @param description Description of the project. Empty if none was given.
 * @param metadata Custom data of the client. The gateway only stores it.
 * @param agentType Agent type of new sessions, unless they name another one. Optional.
 * @param source Registered repository of new sessions, unless they name another one. Optional.
 * @param settings Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. Optional.
 * @param createdAt Creation time.
 * @param createdBy User who created the project.
 * @param updatedAt Time of the last change.
 */
public record Project(
    String id,
    String name,
    String description,
    Map<String, Object> metadata,
    String agentType,
    SourceReference source,
    SettingValues settings,
    Instant createdAt,
    String createdBy,
    Instant updatedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String description;
    private Map<String, Object> metadata;
    private String agentType;
    private SourceReference source;
    private SettingValues settings;
    private Instant createdAt;
    private String createdBy;
    private Instant updatedAt;

    private Builder() {}

    /** Project ID, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name of a project. */
    public Builder name(String value) { this.name = value; return this; }
    /** Description of the project. Empty if none was given. */
    public Builder description(String value) { this.description = value; return this; }
    /** Custom data of the client. The gateway only stores it. */
    public Builder metadata(Map<String, Object> value) { this.metadata = value; return this; }
    /** Agent type of new sessions, unless they name another one. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Registered repository of new sessions, unless they name another one. Optional. */
    public Builder source(SourceReference value) { this.source = value; return this; }
    /** Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. Optional. */
    public Builder settings(SettingValues value) { this.settings = value; return this; }
    /** Creation time. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** User who created the project. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time of the last change. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }

    public Project build() { return new Project(id, name, description, metadata, agentType, source, settings, createdAt, createdBy, updatedAt); }
  }
}
