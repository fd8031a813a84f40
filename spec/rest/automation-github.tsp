using Protocol;

namespace Diminuendo;

/**
 * Form in which the answer of an agent is posted at GitHub.
 * - `comment`: a comment on the issue or pull request.
 * - `review`: a review of the pull request. It neither approves nor requests changes.
 * - `pullRequest`: a pull request with the changes in the workspace. The first line of the answer is its title.
 */
enum GithubPostKind {
  comment,
  review,
  pullRequest,
}

/** Name of a label at GitHub, without commas and control characters. */
@minLength(1)
@maxLength(50)
@pattern("^[^,\\s\\x00-\\x1f]([^,\\x00-\\x1f]*[^,\\s\\x00-\\x1f])?$")
scalar GithubLabel extends string;

/**
 * Results that the gateway posts at GitHub when a run has succeeded, as the account of the tenant's integration. Requires `post` or `labels`. The
 * issue or pull request is that of the run's webhook, which must have the scheme `github`, unless `number` names one.
 *
 * The answer mentions nobody outside of code, and is shortened beyond 65,536 characters. It begins with a hidden comment that names its
 * run, so it is posted only once even if the gateway is killed. Results are posted a second apart, and wait for up to a day while GitHub
 * fails. If posting fails, its job is tried again after 1, 10 and 60 minutes. The creator is then notified, and can retry it.
 *
 * `pullRequest` also works with `git: read`. The gateway commits what the agent has left uncommitted, except personal files, and pushes it
 * to a branch of the session. It fails if the work contains uncommitted changes or unpushed commits of a user's folder.
 *
 * GitHub does not repeat a failed webhook by itself. Every 5 minutes, the gateway therefore asks it to repeat the deliveries of the last 3
 * days that got no answer, a 429 or a server error. This covers `repository` and the repositories of the last 100 runs. It needs a webhook
 * of the repository, not of its organization, and the permission Webhooks (read and write). A token's account must be an administrator of
 * the repository. `"catchUp": "none"` turns this off.
 */
model GithubResults {
  /** Form of the answer. `pullRequest` requires `projectId` and a new session for each run, and excludes the other fields. */
  post?: GithubPostKind;

  /** Labels from which the agent chooses. The gateway asks it for them, and adds no others. */
  @minItems(1)
  @maxItems(50)
  labels?: GithubLabel[];

  /** The only repository that is posted to, as `owner/name`. By default that of each webhook. */
  @maxLength(201)
  @pattern("^[A-Za-z0-9][A-Za-z0-9_-]*/(?!\\.\\.?$)[A-Za-z0-9._-]+$")
  repository?: string;

  /** Issue or pull request that gets the results of all runs. Requires `repository`. */
  number?: GithubNumber;
}

/**
 * Status of the result of a run at GitHub.
 * - `pending`: the gateway posts it as soon as it can.
 * - `posted`: GitHub has it.
 * - `skipped`: there was nothing to post, or no place for it.
 * - `failed`: GitHub has rejected it, or could not be reached for a day.
 */
enum GithubPostStatus {
  pending,
  posted,
  skipped,
  failed,
}

/** The result of a run at GitHub. */
model GithubPost {
  status: GithubPostStatus;

  /** Page of the comment, review or pull request; for labels alone that of the issue. Absent until GitHub has it. */
  url?: string;

  /** Labels that were added. Absent if there are none. */
  labels?: GithubLabel[];

  /** Reason why it waits, was skipped or has failed, or why labels that the agent named were left out. */
  message?: ErrorMessage;
}

/** Results of automations at GitHub. */
@requirements("rest")
enum GithubResultRules {
  /** The place of a result at GitHub comes from the automation or from its webhook. A run that has neither posts nothing, and says so. */
  `REST-AUTOMATION-8`,
}
