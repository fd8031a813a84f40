// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;
import java.util.Objects;

/**
 * Request body for creating a project.
 * @param name Display name of a project.
 * @param description Description of the project. Default: {@code ""}. Optional.
 * @param metadata Custom data of the client. The gateway only stores it. Empty by default. Optional.
 * @param agentType Agent type of new sessions, unless they name another one. Fails with {@code AGENT_NOT_FOUND} if the catalogue does not contain it. Optional.
 * @param repository Short form of {@code source} for a repository at GitHub. Optional.
 * @param source Registered repository of new sessions, unless they name another one. Excludes {@code repository}. Optional.
 * @param settings Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. Optional.
 */
public record NewProject(
    String name,
    String description,
    Map<String, Object> metadata,
    String agentType,
    RepositoryReference repository,
    SourceReference source,
    SettingValues settings) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String description;
    private Map<String, Object> metadata;
    private String agentType;
    private RepositoryReference repository;
    private SourceReference source;
    private SettingValues settings;

    private Builder() {}

    /** Display name of a project. */
    public Builder name(String value) { this.name = value; return this; }
    /** Description of the project. Default: {@code ""}. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Custom data of the client. The gateway only stores it. Empty by default. Optional. */
    public Builder metadata(Map<String, Object> value) { this.metadata = value; return this; }
    /** Agent type of new sessions, unless they name another one. Fails with {@code AGENT_NOT_FOUND} if the catalogue does not contain it. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Short form of {@code source} for a repository at GitHub. Optional. */
    public Builder repository(RepositoryReference value) { this.repository = value; return this; }
    /** Registered repository of new sessions, unless they name another one. Excludes {@code repository}. Optional. */
    public Builder source(SourceReference value) { this.source = value; return this; }
    /** Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. Optional. */
    public Builder settings(SettingValues value) { this.settings = value; return this; }

    public NewProject build() { return new NewProject(Objects.requireNonNull(name, "name is required"), description, metadata, agentType, repository, source, settings); }
  }
}
