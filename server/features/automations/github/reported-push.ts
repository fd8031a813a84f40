import { bodyField } from "./webhook-subject.ts";

/** The push that a webhook reports, or whose checks it reports. Fields are null if it does not say. */
export interface ReportedPush {
  /** For example `refs/heads/main`. */
  readonly ref: string | null;
  readonly commit: string | null;
  /** Whether the webhook is about a check, which can end long after the push. */
  readonly isCheck: boolean;
}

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

/** Reads the body of a webhook; null if it is not about a push. Pure. */
export function reportedPush(body: unknown): ReportedPush | null {
  const field = (path: string) => bodyField(body, path) || null;
  const refIn = (folder: string, path: string) => field(path) && `refs/${folder}/${field(path)}`;
  const commit = field("after");
  if (commit !== null) return { ref: field("ref") ?? refIn("heads", "pull_request.head.ref"), commit, isCheck: false };
  // The events `create` and `delete`.
  const kind = field("ref_type");
  if (kind !== null) return { ref: refIn(kind === "tag" ? "tags" : "heads", "ref"), commit: null, isCheck: false };
  const check = CHECK_REQUESTS.includes(bodyField(body, "action")) ? undefined : CHECK_FIELDS.find(([path]) => field(path) !== null);
  return check === undefined ? null : { ref: refIn("heads", check[1]), commit: field(check[0]), isCheck: true };
}
