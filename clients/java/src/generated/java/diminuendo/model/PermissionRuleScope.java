// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Extent of a permission rule: {@code command} for exactly one command, {@code prefix} for the commands that begin with some words, {@code tool} for a tool,
 * skill or host, {@code call} for exactly one call of a tool.
 * <p>A prefix also allows its commands after a {@code cd} within the workspace, and before {@code head}, {@code tail}, {@code wc} or {@code grep}. It does not allow them
 * with redirections, substitutions, variables or other commands. Files that an agent writes never create a rule.
 */
public final class PermissionRuleScope {
  public static final String COMMAND = "command";
  public static final String PREFIX = "prefix";
  public static final String TOOL = "tool";
  public static final String CALL = "call";

  private PermissionRuleScope() {}
}
