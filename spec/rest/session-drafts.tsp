using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Request body for drafting the texts of a commit and of a pull request. */
model NewDraft {
  /** If true, no agent is asked, and the response comes at once: with an earlier draft of the same state, or else with plain texts. */
  plain?: boolean = false;

  /** Files with uncommitted changes that the commit will have. By default all but the `personal` ones that the session has not edited. */
  @minItems(1)
  @maxItems(10000)
  paths?: WorkspacePath[];
}

/** Reason why a draft has plain texts. */
model DraftProblem {
  code: ErrorCode;
  message: ErrorMessage;
}

/**
 * Texts for the work of a session, to be edited and then sent with a commit or a pull request.
 *
 * They can quote strangers, so mentions get an invisible space, and a name like `@types/node` becomes code.
 * In the message and the title, `closes #1` becomes `closes (#1)`, and
 * `[skip ci]` becomes `(skip ci)`.
 */
model Draft {
  /** Message for a commit of the uncommitted changes. */
  message: string;

  /** Title for a pull request with all changes of the session. */
  title: GithubTitle;

  /** Its description in Markdown, which follows the repository's template. It ends with the findings that reviews have reproduced. */
  body: GithubText;

  /** `agent` if a model has written the texts; `plain` if the gateway has derived them from names, commits and files. */
  source: "agent" | "plain";

  /** Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. */
  problem?: DraftProblem;
}

@route("/api/v1/sessions/{sessionId}/drafts")
@tag("Changes")
interface SessionDrafts {
  /**
   * Drafts a commit message, and the title and description of a pull request. The session's agent writes them from the diff and the
   * conversation, in the style of the repository's log. It does so outside of the conversation and without tools. Its usage is charged to
   * the caller, once for each state of the work. If it fails, the response has plain texts and a `problem`. Fails with `INVALID_STATE` if
   * the workspace is not a git repository.
   *
   * A second process of the agent answers within 90 seconds, with the same model and login, in an empty folder. It also reads the last 15
   * commit messages and the default template for pull requests. Personal files are left out. Lock files, huge files and files such as
   * `.env` are only named, and text that looks like a secret is removed.
   */
  @summary("Drafts messages for the changes")
  @post
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE,
    ErrorCode.INVALID_STATE, ErrorCode.CONFLICT
  )
  create(@path sessionId: SessionId, ...SlowRequest, @body body: NewDraft): {
    @body body: Draft;
  } | InProgress | Problem;
}

/** Rules for drafts. */
@requirements("rest")
enum DraftRules {
  /** A draft with `plain` has a commit message and a title. */
  `REST-DRAFT-1`,
}
