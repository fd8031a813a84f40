import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { GithubPostKind, GithubResults } from "../../../../generated/gateway/types.ts";
import { addJob } from "../../../core/jobs/add-job.ts";
import type { JobType } from "../../../core/jobs/job.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { shortened } from "../../../core/util/text.ts";
import { webhookSubject } from "../../../repositories/hosts/github/webhook-body.ts";
import { hasNothingToReport } from "../answer.ts";
import type { StoredAutomation, StoredRun } from "../automation.ts";
import type { RunEnd } from "../run-store.ts";
import { hasGithubWebhook } from "./check-github.ts";
import { readLabels } from "./github-answer.ts";
import { watchDeliveries } from "./missed-deliveries.ts";
import { addPost, type StoredPost } from "./stored-post.ts";

/** Input of the jobs that post results. The run has the rest. */
export interface PostInput {
  readonly runId: string;
  /** Absent for labels alone. */
  readonly kind?: GithubPostKind;
  /** The answer, a little longer than GitHub accepts at most. */
  readonly text: string;
  /** For a review: the commit that the pull request had in the webhook. */
  readonly reviewed?: string;
  /** The webhook's issue or pull request, if the automation names another repository. That may be a former name of the same one. */
  readonly subject?: { readonly repository: string; readonly number: number };
  /** Set for a job that no longer holds up the others. */
  readonly isAside?: true;
}

/** Type of the jobs that post results. Their key is the ID of the run. */
export const POST_JOB: JobType<PostInput> = "automation.post";

/** GitHub asks for one request at a time, and a rate limit that one job meets holds back all, on every gateway. */
const LANE = "github/posts";

/** Returns the statements that post the result of a run at GitHub, if its automation says so. Commit them with the end of the run. Pure. */
export function postResult(automation: StoredAutomation, run: StoredRun, end: RunEnd, now: number): Statement[] {
  const { github } = run.definition;
  if (github === undefined || end.status !== "succeeded") return [];
  const { post, input } = planPost(run, github, end.answer ?? "");
  // A push can take minutes.
  const place = input?.kind === "pullRequest" ? {} : { lane: LANE };
  return [
    addPost(run.id, post),
    ...(input === undefined ? [] : addJob({ type: POST_JOB, input, dedupeKey: run.id, userId: automation.createdBy, ...place })),
    ...watchDeliveries(automation, now),
  ];
}

/** Decides what is posted, and where. The answer cannot affect the destination. Pure. */
export function planPost(
  { id: runId, cause, input: data, definition }: Pick<StoredRun, "id" | "cause" | "input" | "definition">,
  github: GithubResults,
  answer: string,
): { post: StoredPost; input?: PostInput } {
  const subject = webhookSubject(hasGithubWebhook(definition) && cause !== "event" ? data["body"] : undefined);
  const { post: kind, repository = subject.repository, number = subject.number } = github;
  const place = omitUndefined({ repository, number });
  const skipped = (message: string) => ({ post: { status: "skipped", message, ...place } as const });
  if (definition.report === "findings" && hasNothingToReport(answer)) return skipped("The agent has nothing to report.");
  const { text: whole, labels, others } = readLabels(answer, github.labels);
  const text = whole.slice(0, SCALARS.GithubText.maxLength + 1);
  if (kind === "pullRequest") return { post: { status: "pending", ...place }, input: { runId, kind, text } };
  if (repository === undefined || number === undefined) return skipped("No webhook about an issue or pull request has started the run.");
  if (github.number === undefined && kind === "review" && !subject.isPullRequest)
    return skipped("The webhook is about an issue, which cannot be reviewed.");
  const rejection = `The agent named labels that the automation does not permit: ${others.join(", ")}`;
  const message = others.length === 0 ? undefined : shortened(rejection, SCALARS.ErrorMessage.maxLength);
  if (text === "") return skipped("The agent has not answered.");
  if (kind === undefined && labels.length === 0) return skipped(message ?? "The agent has chosen no label.");
  const reviewed = kind === "review" && github.number === undefined ? subject.commit : undefined;
  const post = { status: "pending", repository, labels, ...omitUndefined({ message }) } as const;
  const input = { runId, text: kind === undefined ? "" : text, ...omitUndefined({ kind, reviewed }) };
  const { repository: named = "" } = subject;
  if (github.number !== undefined || repository.toLowerCase() === named.toLowerCase()) return { post: { ...post, number }, input };
  return { post, input: { ...input, subject: { repository: named, number } } };
}
