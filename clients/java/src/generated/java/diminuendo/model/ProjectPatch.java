// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.Map;

/**
 * Request body for changing a project. Omitted fields stay unchanged.
 * @param name Display name of a project. Optional.
 * @param description New description of the project. Optional.
 * @param metadata Custom data of the client. Replaces the previous data as a whole. Optional.
 * @param agentType New agent type of new sessions; null for none. Fails with {@code AGENT_NOT_FOUND} if the catalogue does not contain it. Optional.
 * @param repository Short form of {@code source} for a repository at GitHub; null for none. Optional.
 * @param source New registered repository of new sessions; null for none. Excludes {@code repository}. Optional.
 * @param settings New mode, model and other options of new sessions; null for none. Replaces the previous ones as a whole. Optional.
 */
public record ProjectPatch(
    String name,
    String description,
    Map<String, Object> metadata,
    OrNull<String> agentType,
    OrNull<RepositoryReference> repository,
    OrNull<SourceReference> source,
    OrNull<SettingValues> settings) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String description;
    private Map<String, Object> metadata;
    private OrNull<String> agentType;
    private OrNull<RepositoryReference> repository;
    private OrNull<SourceReference> source;
    private OrNull<SettingValues> settings;

    private Builder() {}

    /** Display name of a project. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** New description of the project. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Custom data of the client. Replaces the previous data as a whole. Optional. */
    public Builder metadata(Map<String, Object> value) { this.metadata = value; return this; }
    /** New agent type of new sessions; null for none. Fails with {@code AGENT_NOT_FOUND} if the catalogue does not contain it. Optional. */
    public Builder agentType(String value) { this.agentType = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code agentType}. */
    public Builder agentTypeAsNull() { this.agentType = new OrNull<>(null); return this; }
    /** Short form of {@code source} for a repository at GitHub; null for none. Optional. */
    public Builder repository(RepositoryReference value) { this.repository = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code repository}. */
    public Builder repositoryAsNull() { this.repository = new OrNull<>(null); return this; }
    /** New registered repository of new sessions; null for none. Excludes {@code repository}. Optional. */
    public Builder source(SourceReference value) { this.source = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code source}. */
    public Builder sourceAsNull() { this.source = new OrNull<>(null); return this; }
    /** New mode, model and other options of new sessions; null for none. Replaces the previous ones as a whole. Optional. */
    public Builder settings(SettingValues value) { this.settings = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code settings}. */
    public Builder settingsAsNull() { this.settings = new OrNull<>(null); return this; }

    public ProjectPatch build() { return new ProjectPatch(name, description, metadata, agentType, repository, source, settings); }
  }
}
