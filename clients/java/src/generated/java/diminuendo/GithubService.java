// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#github}. */
public final class GithubService {
  private final Caller caller;

  GithubService(Caller caller) { this.caller = caller; }

  /**
   * Lists the repositories that the tenant's token or GitHub App has access to, those with the latest pushes first.
   * <p>{@code GET /api/v1/github/repositories}. Requires {@code session:create}.
   */
  public GithubRepositoryPage repositories(GithubRepositoriesParams params, CallOption... options) {
    return caller.fetch(GithubRepositoryPage.class, new Call("GET", "/api/v1/github/repositories", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("query", params.query()));
  }

  /**
   * Lists the repositories that the tenant's token or GitHub App has access to, those with the latest pushes first.
   * <p>{@code GET /api/v1/github/repositories}. Requires {@code session:create}.
   */
  public GithubRepositoryPage repositories(CallOption... options) {
    return caller.fetch(GithubRepositoryPage.class, new Call("GET", "/api/v1/github/repositories", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/github/repositories}, and loads the pages on demand. */
  public Items<GithubRepository> repositoriesAll(GithubRepositoriesParams params, CallOption... options) {
    return new Items<>(caller, GithubRepository.class, () -> new Call("GET", "/api/v1/github/repositories", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("query", params.query()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/github/repositories}, and loads the pages on demand. */
  public Items<GithubRepository> repositoriesAll(CallOption... options) {
    return new Items<>(caller, GithubRepository.class, () -> new Call("GET", "/api/v1/github/repositories", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Lists the branches of a repository.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/branches</code>. Requires {@code session:create}.
   */
  public GithubBranchPage branches(String owner, String repository, GithubBranchesParams params, CallOption... options) {
    return caller.fetch(GithubBranchPage.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/branches", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the branches of a repository.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/branches</code>. Requires {@code session:create}.
   */
  public GithubBranchPage branches(String owner, String repository, CallOption... options) {
    return caller.fetch(GithubBranchPage.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/branches", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/github/repositories/{owner}/{repository}/branches</code>, and loads the pages on demand. */
  public Items<GithubBranch> branchesAll(String owner, String repository, GithubBranchesParams params, CallOption... options) {
    return new Items<>(caller, GithubBranch.class, () -> new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/branches", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/github/repositories/{owner}/{repository}/branches</code>, and loads the pages on demand. */
  public Items<GithubBranch> branchesAll(String owner, String repository, CallOption... options) {
    return new Items<>(caller, GithubBranch.class, () -> new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/branches", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository));
  }

  /**
   * Lists the issues of a repository, the newest first.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/issues</code>. Requires {@code session:create}.
   */
  public GithubIssuePage issues(String owner, String repository, GithubIssuesParams params, CallOption... options) {
    return caller.fetch(GithubIssuePage.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()));
  }

  /**
   * Lists the issues of a repository, the newest first.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/issues</code>. Requires {@code session:create}.
   */
  public GithubIssuePage issues(String owner, String repository, CallOption... options) {
    return caller.fetch(GithubIssuePage.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/github/repositories/{owner}/{repository}/issues</code>, and loads the pages on demand. */
  public Items<GithubIssue> issuesAll(String owner, String repository, GithubIssuesParams params, CallOption... options) {
    return new Items<>(caller, GithubIssue.class, () -> new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/github/repositories/{owner}/{repository}/issues</code>, and loads the pages on demand. */
  public Items<GithubIssue> issuesAll(String owner, String repository, CallOption... options) {
    return new Items<>(caller, GithubIssue.class, () -> new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository));
  }

  /**
   * Creates an issue.
   * <p><code>POST /api/v1/github/repositories/{owner}/{repository}/issues</code>. Requires {@code session:write}.
   */
  public GithubIssue createIssue(String owner, String repository, NewGithubIssue body, CallOption... options) {
    return caller.fetch(GithubIssue.class, new Call("POST", "/api/v1/github/repositories/{owner}/{repository}/issues", Call.Mode.KEYED, options, 201).path("owner", owner).path("repository", repository).json(body));
  }

  /**
   * Returns an issue.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}</code>. Requires {@code session:create}.
   */
  public GithubIssue issue(String owner, String repository, long number, CallOption... options) {
    return caller.fetch(GithubIssue.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).path("number", number));
  }

  /**
   * Lists the comments on an issue or pull request, the oldest first.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments</code>. Requires {@code session:create}.
   */
  public GithubCommentPage comments(String owner, String repository, long number, GithubCommentsParams params, CallOption... options) {
    return caller.fetch(GithubCommentPage.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).path("number", number).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the comments on an issue or pull request, the oldest first.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments</code>. Requires {@code session:create}.
   */
  public GithubCommentPage comments(String owner, String repository, long number, CallOption... options) {
    return caller.fetch(GithubCommentPage.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).path("number", number));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments</code>, and loads the pages on demand. */
  public Items<GithubComment> commentsAll(String owner, String repository, long number, GithubCommentsParams params, CallOption... options) {
    return new Items<>(caller, GithubComment.class, () -> new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).path("number", number).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments</code>, and loads the pages on demand. */
  public Items<GithubComment> commentsAll(String owner, String repository, long number, CallOption... options) {
    return new Items<>(caller, GithubComment.class, () -> new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).path("number", number));
  }

  /**
   * Comments on an issue or pull request.
   * <p><code>POST /api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments</code>. Requires {@code session:write}.
   */
  public GithubComment comment(String owner, String repository, long number, NewGithubComment body, CallOption... options) {
    return caller.fetch(GithubComment.class, new Call("POST", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", Call.Mode.KEYED, options, 201).path("owner", owner).path("repository", repository).path("number", number).json(body));
  }

  /**
   * Lists the pull requests of a repository, the newest first.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/pull-requests</code>. Requires {@code session:create}.
   */
  public GithubPullRequestPage pullRequests(String owner, String repository, GithubPullRequestsParams params, CallOption... options) {
    return caller.fetch(GithubPullRequestPage.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/pull-requests", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()));
  }

  /**
   * Lists the pull requests of a repository, the newest first.
   * <p><code>GET /api/v1/github/repositories/{owner}/{repository}/pull-requests</code>. Requires {@code session:create}.
   */
  public GithubPullRequestPage pullRequests(String owner, String repository, CallOption... options) {
    return caller.fetch(GithubPullRequestPage.class, new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/pull-requests", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/github/repositories/{owner}/{repository}/pull-requests</code>, and loads the pages on demand. */
  public Items<GithubPullRequest> pullRequestsAll(String owner, String repository, GithubPullRequestsParams params, CallOption... options) {
    return new Items<>(caller, GithubPullRequest.class, () -> new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/pull-requests", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/github/repositories/{owner}/{repository}/pull-requests</code>, and loads the pages on demand. */
  public Items<GithubPullRequest> pullRequestsAll(String owner, String repository, CallOption... options) {
    return new Items<>(caller, GithubPullRequest.class, () -> new Call("GET", "/api/v1/github/repositories/{owner}/{repository}/pull-requests", Call.Mode.PLAIN, options, 200).path("owner", owner).path("repository", repository));
  }

  /**
   * Creates a pull request from a branch that is at GitHub.
   * <p><code>POST /api/v1/github/repositories/{owner}/{repository}/pull-requests</code>. Requires {@code session:write}.
   */
  public GithubPullRequest createPullRequest(String owner, String repository, NewGithubPullRequest body, CallOption... options) {
    return caller.fetch(GithubPullRequest.class, new Call("POST", "/api/v1/github/repositories/{owner}/{repository}/pull-requests", Call.Mode.KEYED, options, 201).path("owner", owner).path("repository", repository).json(body));
  }
}
