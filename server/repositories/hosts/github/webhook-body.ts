import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { textAt } from "../../../core/util/objects.ts";

/** Fields with the commit of a check, each with the field of its branch. */
const CHECK_FIELDS = [
  ["check_run.head_sha", "check_run.check_suite.head_branch"],
  ["check_suite.head_sha", "check_suite.head_branch"],
  ["workflow_run.head_sha", "workflow_run.head_branch"],
  ["workflow_job.head_sha", "workflow_job.head_branch"],
  ["commit.sha", "branches.0.name"],
] as const;
/** Actions by which a person asks for something in a check. */
const CHECK_REQUESTS: readonly string[] = ["rerequested", "requested_action"];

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

/** Reads the body of a webhook. Pure. */
export function webhookSubject(body: unknown): WebhookSubject {
  const repository = textAt(body, "repository.full_name");
  const [owner = "", name = "", ...more] = repository.split("/");
  // Checks and workflows list the pull requests of their commit.
  const paths = ["pull_request", "check_run.pull_requests.0", "check_suite.pull_requests.0", "workflow_run.pull_requests.0", "issue"];
  const path = paths.find((each) => /^[1-9]\d{0,14}$/.test(textAt(body, `${each}.number`)));
  const commit = textAt(body, `${path}.head.sha`);
  return {
    repository: OWNER_PATTERN.test(owner) && NAME_PATTERN.test(name) && more.length === 0 ? repository : undefined,
    number: path === undefined ? undefined : Number(textAt(body, `${path}.number`)),
    isPullRequest: path !== undefined && (path !== "issue" || textAt(body, "issue.pull_request") !== ""),
    commit: COMMIT_PATTERN.test(commit) ? commit : undefined,
  };
}

/** The push that a webhook reports, or whose checks it reports. Fields are null if it does not say. */
interface ReportedPush {
  /** For example `refs/heads/main`. */
  readonly ref: string | null;
  readonly commit: string | null;
  /** Whether the webhook is about a check, which can end long after the push. */
  readonly isCheck: boolean;
}

/** Reads the body of a webhook; null if it is not about a push. Pure. */
export function reportedPush(body: unknown): ReportedPush | null {
  const field = (path: string) => textAt(body, path) || null;
  const refIn = (folder: string, path: string) => field(path) && `refs/${folder}/${field(path)}`;
  const commit = field("after");
  if (commit !== null) return { ref: field("ref") ?? refIn("heads", "pull_request.head.ref"), commit, isCheck: false };
  // The events `create` and `delete`.
  const kind = field("ref_type");
  if (kind !== null) return { ref: refIn(kind === "tag" ? "tags" : "heads", "ref"), commit: null, isCheck: false };
  const check = CHECK_REQUESTS.includes(textAt(body, "action")) ? undefined : CHECK_FIELDS.find(([path]) => field(path) !== null);
  return check === undefined ? null : { ref: refIn("heads", check[1]), commit: field(check[0]), isCheck: true };
}
