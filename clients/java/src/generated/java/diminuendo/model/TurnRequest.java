// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Request body for running a turn to its end. Without {@code sessionId}, the fields of {@code NewSession} describe a new session.
 * @param text Text of the prompt.
 * @param sessionId Session to continue. Excludes the fields of a new session. Optional.
 * @param agentType Agent type of the new session. By default that of the project, or else the gateway's default agent. Optional.
 * @param name Display name of the new session. By default the first line of the prompt. Optional.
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
 * @param whenBusy Behaviour if another turn is running or queued: fail with {@code TURN_IN_PROGRESS}, queue the turn, or stop the running turn and
 * run this one next.
 * <p>Values: {@code reject}, {@code queue}, {@code interrupt}. Default: {@code "reject"}. Optional.
 * @param attachments Files sent with the text. Optional.
 * @param outputSchema JSON Schema that the agent's answer must match: draft 2020-12, or draft-07 if {@code $schema} names it. It is appended to the prompt.
 * {@code $ref} can only point into the schema itself. A schema that is invalid, or takes longer than {@code schemaCheckTime} to compile, fails with
 * {@code INVALID_MESSAGE}. So does one with a misspelt constraint, or with unknown keywords and no constraint but {@code type}, such as an object of
 * Zod. Keywords that begin with {@code x-}, or have a text of at least 1,000 characters, are annotations. Optional.
 * @param maxCorrections Maximum number of further turns that ask the agent to correct an answer which does not match {@code outputSchema}. Default: {@code 2}. Optional.
 * @param permissions Policy for the agent's permission requests.
 * <ul>
 * <li>{@code reject}: rejects each request.
 * <li>{@code allow}: allows each request once. A request that can only be allowed permanently is rejected.
 * <li>{@code ask}: leaves the request open, so that a person or another client can answer it.
 * </ul>
 * <p>Default: {@code "reject"}. Optional.
 * @param questions Policy for the agent's questions: dismiss each one, or leave it open for a person or another client. Values: {@code dismiss}, {@code ask}. Default: {@code "dismiss"}. Optional.
 * @param timeLimitMs Time after which the turn is stopped, in milliseconds. It includes the time in the queue and all corrections. Default: {@code 3600000}. Optional.
 */
public record TurnRequest(
    String text,
    String sessionId,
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
    String whenBusy,
    List<Attachment> attachments,
    Map<String, Object> outputSchema,
    Long maxCorrections,
    String permissions,
    String questions,
    Long timeLimitMs) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String text;
    private String sessionId;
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
    private String whenBusy;
    private List<Attachment> attachments;
    private Map<String, Object> outputSchema;
    private Long maxCorrections;
    private String permissions;
    private String questions;
    private Long timeLimitMs;

    private Builder() {}

    /** Text of the prompt. */
    public Builder text(String value) { this.text = value; return this; }
    /** Session to continue. Excludes the fields of a new session. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Agent type of the new session. By default that of the project, or else the gateway's default agent. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Display name of the new session. By default the first line of the prompt. Optional. */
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
     * Behaviour if another turn is running or queued: fail with {@code TURN_IN_PROGRESS}, queue the turn, or stop the running turn and
     * run this one next.
     * <p>Values: {@code reject}, {@code queue}, {@code interrupt}. Default: {@code "reject"}. Optional.
     */
    public Builder whenBusy(String value) { this.whenBusy = value; return this; }
    /** Files sent with the text. Optional. */
    public Builder attachments(List<Attachment> value) { this.attachments = value; return this; }
    /**
     * JSON Schema that the agent's answer must match: draft 2020-12, or draft-07 if {@code $schema} names it. It is appended to the prompt.
     * {@code $ref} can only point into the schema itself. A schema that is invalid, or takes longer than {@code schemaCheckTime} to compile, fails with
     * {@code INVALID_MESSAGE}. So does one with a misspelt constraint, or with unknown keywords and no constraint but {@code type}, such as an object of
     * Zod. Keywords that begin with {@code x-}, or have a text of at least 1,000 characters, are annotations. Optional.
     */
    public Builder outputSchema(Map<String, Object> value) { this.outputSchema = value; return this; }
    /** Maximum number of further turns that ask the agent to correct an answer which does not match {@code outputSchema}. Default: {@code 2}. Optional. */
    public Builder maxCorrections(long value) { this.maxCorrections = value; return this; }
    /**
     * Policy for the agent's permission requests.
     * <ul>
     * <li>{@code reject}: rejects each request.
     * <li>{@code allow}: allows each request once. A request that can only be allowed permanently is rejected.
     * <li>{@code ask}: leaves the request open, so that a person or another client can answer it.
     * </ul>
     * <p>Default: {@code "reject"}. Optional.
     */
    public Builder permissions(String value) { this.permissions = value; return this; }
    /** Policy for the agent's questions: dismiss each one, or leave it open for a person or another client. Values: {@code dismiss}, {@code ask}. Default: {@code "dismiss"}. Optional. */
    public Builder questions(String value) { this.questions = value; return this; }
    /** Time after which the turn is stopped, in milliseconds. It includes the time in the queue and all corrections. Default: {@code 3600000}. Optional. */
    public Builder timeLimitMs(long value) { this.timeLimitMs = value; return this; }

    public TurnRequest build() { return new TurnRequest(Objects.requireNonNull(text, "text is required"), sessionId, agentType, name, visibility, projectId, repository, source, branchHint, settings, metadata, instructions, mcpServers, mcpServerNames, whenBusy, attachments, outputSchema, maxCorrections, permissions, questions, timeLimitMs); }
  }
}
