using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** The name of a session's branch. */
model BranchName {
  /** Name under which the session's work is pushed, proposed and delivered. */
  name: GitReference;
}

@route("/api/v1/sessions/{sessionId}/branch/name")
@tag("Changes")
interface SessionBranchNames {
  /**
   * Renames the session's branch, in its clone and in `source.branch`. What was pushed or delivered before keeps its name, and pushes go to
   * the branch of an open pull request until that is merged or closed. Fails with `INVALID_STATE` if the session has no `source`,
   * and while a slow change runs, such as a commit.
   *
   * A name is taken if it is that of the base, the default branch, a tag, or a branch that the session has not created, in any case of its
   * letters. This request then fails with `CONFLICT`, as do a push, a proposal and the delivery of a branch. The message of the detail for
   * `/body/freeBranch` is a name to use instead.
   *
   * A rewind keeps the new name. A fork or an imported session owns none of the branches that the original has created.
   */
  @summary("Renames the branch")
  @put
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.INVALID_STATE,
    ErrorCode.CONFLICT
  )
  rename(@path sessionId: SessionId, ...IdempotentRequest, @body body: BranchName): BranchName | Problem;
}

/** Data of the journal's entries about the branches of sessions. Their subject is `sessions/{sessionId}`. */
@journalEntries
model BranchNameEntries {
  /** A member has renamed the session's branch. */
  `branch.renamed`: {
    /** The new name. */
    name: GitReference;
  };
}
