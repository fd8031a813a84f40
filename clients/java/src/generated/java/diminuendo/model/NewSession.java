// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;
import java.util.Map;

/**
 * Request body for creating a session.
 * @param agentType Agent type to run, as listed by {@code GET /api/v1/agents}. Required unless the project has a default. Optional.
 * @param name Display name of the session. A session without one is named after the first line of its first prompt. Default: {@code "New session"}. Optional.
 * @param visibility Audience of the session. By default the tenant's setting {@code sessions.defaultVisibility}, or else {@code tenant}. See {@link SessionVisibility}. Optional.
 * @param projectId Project that the session belongs to. Optional.
 * @param repository Short form of {@code source} for a repository at GitHub. By default the session has the repository of its project; null for none. Optional.
 * @param source Registered repository of which the session gets its own clone and branch. Excludes {@code repository}, and replaces that of the project. Optional.
 * @param branchHint Words for the name of the session's branch in place of {@code name}, such as the first ones of its task. Optional.
 * @param settings Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
 * agent catalogue. If the agent does not offer a value, turns fail with {@code AGENT_FAILED}, and the message names the values on offer. Optional.
 * @param metadata Custom data of the client. The gateway only stores it. Optional.
 * @param instructions Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.
 * <p>Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
 * system message, and ACP agents with their first prompt. The demo agents ignore them. Optional.
 * @param mcpServers MCP servers of the session by {@code McpServerName}, in addition to those of its agent. Requires the permission {@code session:write}. Fails with
 * {@code INVALID_MESSAGE} if the agent cannot use one of them. Optional.
 * @param mcpServerNames Names of the tenant's MCP servers that the session has, in addition to {@code mcpServers}. Requires the permission {@code session:write}. Fails
 * with {@code INVALID_MESSAGE} if one of them does not exist, or if the agent cannot use it. Optional.
 * @param prepareSetup If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if
 * the session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field. Optional.
 */
public record NewSession(
    String agentType,
    String name,
    String visibility,
    String projectId,
    OrNull<RepositoryReference> repository,
    SourceReference source,
    String branchHint,
    SettingValues settings,
    Map<String, Object> metadata,
    String instructions,
    Map<String, McpServerConfig> mcpServers,
    List<String> mcpServerNames,
    Boolean prepareSetup) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private String name;
    private String visibility;
    private String projectId;
    private OrNull<RepositoryReference> repository;
    private SourceReference source;
    private String branchHint;
    private SettingValues settings;
    private Map<String, Object> metadata;
    private String instructions;
    private Map<String, McpServerConfig> mcpServers;
    private List<String> mcpServerNames;
    private Boolean prepareSetup;

    private Builder() {}

    /** Agent type to run, as listed by {@code GET /api/v1/agents}. Required unless the project has a default. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Display name of the session. A session without one is named after the first line of its first prompt. Default: {@code "New session"}. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Audience of the session. By default the tenant's setting {@code sessions.defaultVisibility}, or else {@code tenant}. See {@link SessionVisibility}. Optional. */
    public Builder visibility(String value) { this.visibility = value; return this; }
    /** Project that the session belongs to. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Short form of {@code source} for a repository at GitHub. By default the session has the repository of its project; null for none. Optional. */
    public Builder repository(RepositoryReference value) { this.repository = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code repository}. */
    public Builder repositoryAsNull() { this.repository = new OrNull<>(null); return this; }
    /** Registered repository of which the session gets its own clone and branch. Excludes {@code repository}, and replaces that of the project. Optional. */
    public Builder source(SourceReference value) { this.source = value; return this; }
    /** Words for the name of the session's branch in place of {@code name}, such as the first ones of its task. Optional. */
    public Builder branchHint(String value) { this.branchHint = value; return this; }
    /**
     * Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
     * agent catalogue. If the agent does not offer a value, turns fail with {@code AGENT_FAILED}, and the message names the values on offer. Optional.
     */
    public Builder settings(SettingValues value) { this.settings = value; return this; }
    /** Custom data of the client. The gateway only stores it. Optional. */
    public Builder metadata(Map<String, Object> value) { this.metadata = value; return this; }
    /**
     * Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.
     * <p>Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
     * system message, and ACP agents with their first prompt. The demo agents ignore them. Optional.
     */
    public Builder instructions(String value) { this.instructions = value; return this; }
    /**
     * MCP servers of the session by {@code McpServerName}, in addition to those of its agent. Requires the permission {@code session:write}. Fails with
     * {@code INVALID_MESSAGE} if the agent cannot use one of them. Optional.
     */
    public Builder mcpServers(Map<String, McpServerConfig> value) { this.mcpServers = value; return this; }
    /**
     * Names of the tenant's MCP servers that the session has, in addition to {@code mcpServers}. Requires the permission {@code session:write}. Fails
     * with {@code INVALID_MESSAGE} if one of them does not exist, or if the agent cannot use it. Optional.
     */
    public Builder mcpServerNames(List<String> value) { this.mcpServerNames = value; return this; }
    /**
     * If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if
     * the session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field. Optional.
     */
    public Builder prepareSetup(boolean value) { this.prepareSetup = value; return this; }

    public NewSession build() { return new NewSession(agentType, name, visibility, projectId, repository, source, branchHint, settings, metadata, instructions, mcpServers, mcpServerNames, prepareSetup); }
  }
}
