// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Something that a member has always allowed to an agent in a repository.
 * @param id ID of the rule.
 * @param repositoryId ID of a registered repository, assigned by the gateway.
 * @param repositoryName Name of the repository when the rule was created.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param scope Extent of a permission rule: {@code command} for exactly one command, {@code prefix} for the commands that begin with some words, {@code tool} for a tool,
 * skill or host, {@code call} for exactly one call of a tool.
 * <p>A prefix also allows its commands after a {@code cd} within the workspace, and before {@code head}, {@code tail}, {@code wc} or {@code grep}. It does not allow them
 * with redirections, substitutions, variables or other commands. Files that an agent writes never create a rule. See {@link PermissionRuleScope}.
 * @param pattern The command, prefix, tool or call. {@code .} stands for the workspace.
 * @param createdAt Time of the answer.
 */
public record PermissionRule(
    String id,
    String repositoryId,
    String repositoryName,
    String agentType,
    String scope,
    String pattern,
    Instant createdAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String repositoryId;
    private String repositoryName;
    private String agentType;
    private String scope;
    private String pattern;
    private Instant createdAt;

    private Builder() {}

    /** ID of the rule. */
    public Builder id(String value) { this.id = value; return this; }
    /** ID of a registered repository, assigned by the gateway. */
    public Builder repositoryId(String value) { this.repositoryId = value; return this; }
    /** Name of the repository when the rule was created. */
    public Builder repositoryName(String value) { this.repositoryName = value; return this; }
    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /**
     * Extent of a permission rule: {@code command} for exactly one command, {@code prefix} for the commands that begin with some words, {@code tool} for a tool,
     * skill or host, {@code call} for exactly one call of a tool.
     * <p>A prefix also allows its commands after a {@code cd} within the workspace, and before {@code head}, {@code tail}, {@code wc} or {@code grep}. It does not allow them
     * with redirections, substitutions, variables or other commands. Files that an agent writes never create a rule. See {@link PermissionRuleScope}.
     */
    public Builder scope(String value) { this.scope = value; return this; }
    /** The command, prefix, tool or call. {@code .} stands for the workspace. */
    public Builder pattern(String value) { this.pattern = value; return this; }
    /** Time of the answer. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }

    public PermissionRule build() { return new PermissionRule(id, repositoryId, repositoryName, agentType, scope, pattern, createdAt); }
  }
}
