using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/**
 * Extent of a permission rule: `command` for exactly one command, `prefix` for the commands that begin with some words, `tool` for a tool,
 * skill or host, `call` for exactly one call of a tool.
 *
 * A prefix also allows its commands after a `cd` within the workspace, and before `head`, `tail`, `wc` or `grep`. It does not allow them
 * with redirections, substitutions, variables or other commands. Files that an agent writes never create a rule.
 */
union PermissionRuleScope {
  string,
  "command",
  "prefix",
  "tool",
  "call",
}

/** Something that a member has always allowed to an agent in a repository. */
model PermissionRule {
  /** ID of the rule. */
  id: Uuid;

  repositoryId: RepositoryId;

  /** Name of the repository when the rule was created. */
  repositoryName: string;

  agentType: AgentType;
  scope: PermissionRuleScope;

  /** The command, prefix, tool or call. `.` stands for the workspace. */
  pattern: string;

  /** Time of the answer. */
  createdAt: Instant;
}

/** A page of permission rules, newest first. */
model PermissionRulePage is Page<PermissionRule>;

/** Data of the journal's entries about permission rules. Their subject is `members/{userId}`, unless they name another. */
@journalEntries
model PermissionRuleEntries {
  /** A member has always allowed something in a repository. */
  `permission_rule.created`: {
    ruleId: Uuid;
  };

  /** The rules of a member have allowed a request of an agent. The subject is `sessions/{sessionId}`. */
  @withoutContent
  `permission_rule.applied`: {
    turnId: TurnId;
    kind?: ToolKind;
  };

  /** A member has withdrawn a permission rule. */
  `permission_rule.deleted`: {
    ruleId: Uuid;
  };
}

/**
 * The caller's permission rules. In a session with a repository, choosing an option of the kind `allow_always` creates them, unless the
 * option is about edits, the mode or only that session. In the caller's turns with the same agent and repository, the gateway then allows
 * what they cover without `permission_requested`. They do not apply to automations, rooms and integrations, are deleted with the
 * membership, and are never exported.
 */
@route("/api/v1/me/permission-rules")
@tag("Repositories")
interface PermissionRules {
  /** Lists the caller's permission rules, newest first. */
  @summary("Lists permission rules")
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): PermissionRulePage | Problem;

  /** Withdraws a permission rule of the caller. It ends at once, also in running turns. */
  @summary("Withdraws a permission rule")
  @delete
  @route("/{ruleId}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  delete(
    /** ID of the rule. */
    @path ruleId: Uuid,
    ...IdempotentRequest,
  ): Deleted | Problem;
}

@requirements("rest")
enum PermissionRuleRules {
  /** A new member has no permission rules. Withdrawing a rule that the caller does not have fails with `NOT_FOUND`. */
  `REST-ALLOWED-1`,
}
