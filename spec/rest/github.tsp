using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata(
  "GitHub",
  #{ description: "Repositories, issues and pull requests of GitHub, with the token or the GitHub App of the tenant." }
)
namespace Diminuendo;

/** Name of an account at GitHub. */
@minLength(1)
@maxLength(100)
scalar GithubLogin extends string;

/** Title of an issue or pull request. */
@minLength(1)
@maxLength(256)
scalar GithubTitle extends string;

/** Text in Markdown. */
@maxLength(65536)
scalar GithubText extends string;

/** Number of an issue or pull request within its repository. */
@minValue(1)
scalar GithubNumber extends safeint;

/** A repository that the tenant's token or GitHub App has access to. */
model GithubRepository {
  owner: RepositoryOwner;
  name: RepositoryName;

  /** Empty if there is none. */
  description: string;

  /** Whether only some people at GitHub can see it. */
  private: boolean;

  /** Branch that a session begins with unless it names another one. */
  defaultBranch: GitReference;

  /** Page of the repository at GitHub. */
  url: string;
}

/** A branch of a repository. */
model GithubBranch {
  name: GitReference;

  /** Hash of its latest commit. */
  commit: string;
}

/** Fields that issues and pull requests have in common. */
model GithubThread {
  number: GithubNumber;

  /** Title in plain text. */
  title: string;

  /** Text in Markdown. Empty if there is none. */
  body: string;

  author: GithubLogin;

  /** Creation time. */
  createdAt: string;

  /** Page at GitHub. */
  url: string;
}

/** An issue of a repository. */
model GithubIssue {
  ...GithubThread;

  /** Whether it still has to be resolved. */
  state: "open" | "closed";

  /** Names of its labels. */
  labels: string[];

  /** Number of comments. */
  comments: Count;
}

/** A pull request of a repository. */
model GithubPullRequest {
  ...GithubThread;

  /** Whether it is open, or how it has ended. */
  state: "open" | "closed" | "merged";

  /** Whether it is not ready for review yet. */
  draft: boolean;

  /** Branch with the changes. */
  head: string;

  /** Branch that the changes are for. */
  base: string;
}

/** A comment on an issue or pull request. */
model GithubComment {
  author: GithubLogin;

  /** Text in Markdown. */
  body: string;

  /** Creation time. */
  createdAt: string;

  /** Page at GitHub. */
  url: string;
}

/** A page of repositories, those with the latest pushes first. */
model GithubRepositoryPage is Page<GithubRepository>;

/** A page of branches. */
model GithubBranchPage is Page<GithubBranch>;

/** A page of issues, the newest first. */
model GithubIssuePage is Page<GithubIssue>;

/** A page of pull requests, the newest first. */
model GithubPullRequestPage is Page<GithubPullRequest>;

/** A page of comments, the oldest first. */
model GithubCommentPage is Page<GithubComment>;

/** Request body for creating an issue. */
model NewGithubIssue {
  title: GithubTitle;

  /** Text in Markdown. */
  body?: GithubText = "";
}

/** Request body for commenting on an issue or pull request. */
model NewGithubComment {
  /** Text in Markdown. */
  @minLength(1)
  body: GithubText;
}

/** Request body for creating a pull request from a branch that is at GitHub. */
model NewGithubPullRequest {
  title: GithubTitle;

  /** Text in Markdown. */
  body?: GithubText = "";

  /** Branch with the changes. */
  head: GitReference;

  /** Branch that the changes are for. */
  base: GitReference;

  /** Whether it is not ready for review yet. */
  draft?: boolean = false;
}

/** Something that was created at GitHub. */
model CreatedAtGithub<T> {
  @statusCode _: 201;

  /** Its page at GitHub. */
  @header location: string;

  @body body: T;
}

// An alias, because the parameters of a model would be shared, and have no examples.
alias InRepository = {
  @path owner: RepositoryOwner;
  @path repository: RepositoryName;
};

@route("/api/v1/github/repositories")
@tag("GitHub")
interface Github {
  /** Lists the repositories that the tenant's token or GitHub App has access to, those with the latest pushes first. */
  @summary("Lists repositories at GitHub")
  @get
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE)
  repositories(
    ...PageRequest,

    /** Return only repositories whose `owner/name` contains this text. Case does not matter. */
    @query @maxLength(200) query?: string,
  ): GithubRepositoryPage | Problem;

  /** Lists the branches of a repository. */
  @get
  @route("/{owner}/{repository}/branches")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE)
  branches(...InRepository, ...PageRequest): GithubBranchPage | Problem;

  /** Lists the issues of a repository, the newest first. */
  @summary("Lists issues")
  @get
  @route("/{owner}/{repository}/issues")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE)
  issues(
    ...InRepository,
    ...PageRequest,

    /** Return only issues in this state. */
    @query state?: "open" | "closed" | "all" = "open",
  ): GithubIssuePage | Problem;

  /** Creates an issue. */
  @post
  @route("/{owner}/{repository}/issues")
  @permission(Permission.sessionWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INTEGRATION_NOT_CONNECTED,
    ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  createIssue(...InRepository, ...IdempotentRequest, @body body: NewGithubIssue): CreatedAtGithub<GithubIssue> | Problem;

  /** Returns an issue. */
  @get
  @route("/{owner}/{repository}/issues/{number}")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE)
  issue(...InRepository, @path number: GithubNumber): GithubIssue | Problem;

  /** Lists the comments on an issue or pull request, the oldest first. */
  @summary("Lists comments")
  @get
  @route("/{owner}/{repository}/issues/{number}/comments")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE)
  comments(...InRepository, @path number: GithubNumber, ...PageRequest): GithubCommentPage | Problem;

  /** Comments on an issue or pull request. */
  @post
  @route("/{owner}/{repository}/issues/{number}/comments")
  @permission(Permission.sessionWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INTEGRATION_NOT_CONNECTED,
    ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  comment(
    ...InRepository,
    @path number: GithubNumber,
    ...IdempotentRequest,
    @body body: NewGithubComment,
  ): CreatedAtGithub<GithubComment> | Problem;

  /** Lists the pull requests of a repository, the newest first. */
  @summary("Lists pull requests")
  @get
  @route("/{owner}/{repository}/pull-requests")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE)
  pullRequests(
    ...InRepository,
    ...PageRequest,

    /** Return only pull requests in this state. */
    @query state?: "open" | "closed" | "all" = "open",
  ): GithubPullRequestPage | Problem;

  /** Creates a pull request from a branch that is at GitHub. */
  @summary("Creates a pull request at GitHub")
  @post
  @route("/{owner}/{repository}/pull-requests")
  @permission(Permission.sessionWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INTEGRATION_NOT_CONNECTED,
    ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  createPullRequest(
    ...InRepository,
    ...IdempotentRequest,
    @body body: NewGithubPullRequest,
  ): CreatedAtGithub<GithubPullRequest> | Problem;
}
