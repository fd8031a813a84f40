// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Request body for forking a session.
 * <p>With a repository, the fork gets its own branch and no pull request. A fork of the whole session includes changes made since the last
 * turn. A fork at an event without a checkpoint gets the commit of that time, with the stored versions of files. Newer commits of the
 * origin, other branches, the stash, and changes inside submodules are not forked. With another agent, the fork keeps the files,
 * instructions and MCP servers, but has the settings and credentials of a new session.
 * <p>A fork of the whole conversation of Claude Code or Codex continues from the agent's own copy, with all tool calls. That requires that the
 * original has had no further turn when the fork's agent starts, and that a personal session is forked by its creator. In all other cases,
 * the first prompt includes the conversation as text.
 * <p>A private home is deleted with its session, and a rewind removes the conversations of a known agent from it. The job
 * {@code agent.delete_copies} deletes the other copies that are no longer needed. Codex keeps a copy for as long as a fork uses it. The copies of
 * OpenCode are deleted only if {@code acp} is among the {@code args} of its entry.
 * @param seq Sequence number of the last event to copy. By default, the whole log is copied. Among several turns from one run of the agent's
 * terminal interface, the copy continues to the end of the last one. Optional.
 * @param name Name of the new session. By default that of the original session. Optional.
 * @param agentType Agent type of the new session. By default that of the original session. Optional.
 * @param settings Mode, model and other options of the agent, as in {@code NewSession}. Those of the original session also apply if the agent is the same. Optional.
 * @param source Registered repository to clone for the new session, for example to continue an imported conversation on its code. Fails with
 * {@code INVALID_MESSAGE} if the workspace of the original session has any files. Optional.
 * @param mcpServerNames Names of the tenant's MCP servers that the new session has, as in {@code NewSession}. By default those of the original session. Optional.
 */
public record Fork(
    Long seq,
    String name,
    String agentType,
    SettingValues settings,
    SourceReference source,
    List<String> mcpServerNames) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long seq;
    private String name;
    private String agentType;
    private SettingValues settings;
    private SourceReference source;
    private List<String> mcpServerNames;

    private Builder() {}

    /**
     * Sequence number of the last event to copy. By default, the whole log is copied. Among several turns from one run of the agent's
     * terminal interface, the copy continues to the end of the last one. Optional.
     */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Name of the new session. By default that of the original session. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Agent type of the new session. By default that of the original session. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Mode, model and other options of the agent, as in {@code NewSession}. Those of the original session also apply if the agent is the same. Optional. */
    public Builder settings(SettingValues value) { this.settings = value; return this; }
    /**
     * Registered repository to clone for the new session, for example to continue an imported conversation on its code. Fails with
     * {@code INVALID_MESSAGE} if the workspace of the original session has any files. Optional.
     */
    public Builder source(SourceReference value) { this.source = value; return this; }
    /** Names of the tenant's MCP servers that the new session has, as in {@code NewSession}. By default those of the original session. Optional. */
    public Builder mcpServerNames(List<String> value) { this.mcpServerNames = value; return this; }

    public Fork build() { return new Fork(seq, name, agentType, settings, source, mcpServerNames); }
  }
}
