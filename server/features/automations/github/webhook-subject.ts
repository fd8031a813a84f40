import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { textOfField } from "../template.ts";

/** Subject of a webhook of GitHub. Fields are undefined if it does not say. */
export interface WebhookSubject {
  /** `OWNER/NAME` */
  readonly repository: string | undefined;
  /** Of an issue or pull request. */
  readonly number: number | undefined;
  readonly isPullRequest: boolean;
  /** Latest commit of the pull request. */
  readonly commit: string | undefined;
}

const OWNER_PATTERN = new RegExp(SCALARS.RepositoryOwner.pattern);
const NAME_PATTERN = new RegExp(SCALARS.RepositoryName.pattern);
const COMMIT_PATTERN = new RegExp(SCALARS.GitObjectId.pattern);

/** Returns a field of the body of a webhook as text; empty if it has none. Pure. */
export function bodyField(body: unknown, path: string): string {
  return textOfField(`body.${path}`, { body });
}

/** Reads the body of a webhook. Pure. */
export function webhookSubject(body: unknown): WebhookSubject {
  const repository = bodyField(body, "repository.full_name");
  const [owner = "", name = "", ...more] = repository.split("/");
  // Checks and workflows list the pull requests of their commit.
  const paths = ["pull_request", "check_run.pull_requests.0", "check_suite.pull_requests.0", "workflow_run.pull_requests.0", "issue"];
  const path = paths.find((each) => /^[1-9]\d{0,14}$/.test(bodyField(body, `${each}.number`)));
  const commit = bodyField(body, `${path}.head.sha`);
  return {
    repository: OWNER_PATTERN.test(owner) && NAME_PATTERN.test(name) && more.length === 0 ? repository : undefined,
    number: path === undefined ? undefined : Number(bodyField(body, `${path}.number`)),
    isPullRequest: path !== undefined && (path !== "issue" || bodyField(body, "issue.pull_request") !== ""),
    commit: COMMIT_PATTERN.test(commit) ? commit : undefined,
  };
}
