// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Request body for forking a session.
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
