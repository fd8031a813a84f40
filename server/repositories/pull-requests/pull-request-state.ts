import type { ErrorCode, MergeMethod, MergeStatus, PullRequestCheck, SessionPullRequest } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { OBJECT_ID } from "../../sessions/git/checkpoint.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { orElse } from "../failures.ts";
import type { CodeHost, HostedCheck, HostedPullRequest } from "../hosts/code-host.ts";
import { blockedBy } from "../hosts/merge-blockers.ts";
import { summarize, supersededFailures, type Thread, visibleThreads } from "./feedback/feedback.ts";

const LASTING_ERRORS: readonly ErrorCode[] = ["INTEGRATION_REFUSED", "INTEGRATION_NOT_CONNECTED", "NOT_FOUND", "INVALID_STATE"];

/** The parts of a pull request that take further requests. Each is undefined if it cannot be read. */
export interface Details {
  readonly threads: readonly Thread[] | undefined;
  readonly merge: MergeStatus | undefined;
}

/** Returns a pull request with the checks of a commit. If they cannot be read, the known ones stay, and it has the reason. */
export async function withChecks(
  host: CodeHost,
  { number, url, title, state, draft, head, base }: HostedPullRequest,
  commit: string,
  known: SessionPullRequest | null,
): Promise<SessionPullRequest> {
  const { checks, problem } = await host.checks({ number, commit }).catch((error: unknown) => {
    if (!(error instanceof GatewayError)) throw error;
    return { checks: known?.commit === commit ? known.checks : [], problem: `The checks cannot be read. ${error.message}` };
  });
  const keyOf = (check: PullRequestCheck) => `${check.name}\0${check.url ?? ""}`;
  const sorted = checks.map(toCheckView).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  const fields = { number, url, title, state, draft, head, base, commit, checks: sorted };
  return { ...fields, ...keptFor(fields, known), ...omitUndefined({ checksProblem: problem, pushRemote: known?.pushRemote }) };
}

function toCheckView({ name, state, url, optional, cancelled, canRerun, rerunKey }: HostedCheck): PullRequestCheck {
  return { name, state, ...omitUndefined({ url, optional, cancelled, canRerun: rerunKey !== undefined || canRerun }) };
}

/**
 * Reads the current state of a pull request, without its details.
 *
 * @param outdated a commit that has just been replaced. Hosts report it for some seconds after a push
 * @throws GatewayError NOT_FOUND if the repository has moved, and the number is that of another pull request there
 */
export async function readCurrentState(
  host: CodeHost,
  known: SessionPullRequest,
  outdated?: string,
): Promise<SessionPullRequest & Pick<HostedPullRequest, "revision" | "author">> {
  const found = await host.read(known.number);
  if (found.url !== known.url && found.head !== known.head) {
    throw new GatewayError("NOT_FOUND", "The pull request is at a former location of the repository. Open a new one.");
  }
  const isCurrent = found.commit !== null && OBJECT_ID.test(found.commit) && (found.commit !== outdated || found.state !== "open");
  const { revision, author } = found;
  return { ...(await withChecks(host, found, isCurrent ? found.commit : known.commit, known)), revision, author };
}

/** Returns the `checksProblem` for a failure to read a pull request; undefined unless it lasts until somebody acts. Pure. */
export function lastingProblem(error: unknown): string | undefined {
  const isLasting = error instanceof GatewayError && LASTING_ERRORS.includes(error.code);
  return isLasting ? `The pull request cannot be read. ${error.message}` : undefined;
}

/**
 * Returns the open pull request of a session's branch, or else a merged one that it has missed. Other work may have had the same name.
 *
 * @param readPushed see `SessionBranches.lastCommits`
 */
export async function newOfBranch(
  host: CodeHost,
  { createdAt, pullRequest }: SessionRecord,
  branch: string,
  readPushed: () => Promise<string[]>,
): Promise<HostedPullRequest | undefined> {
  const [open] = await host.openFor(branch);
  if (open !== undefined) return open;
  const isMissed = (merged: HostedPullRequest) => merged.number > (pullRequest?.number ?? 0) && Date.parse(merged.createdAt) >= createdAt;
  const missed = (await host.mergedFor(branch)).filter(isMissed);
  const pushed = missed.length === 0 ? [] : await readPushed();
  return missed.find(({ commit }) => pushed.length === 0 || pushed.includes(commit ?? ""));
}

/** Reads the details of an open pull request. */
export async function readDetails(host: CodeHost, pullRequest: SessionPullRequest, author: string): Promise<Details> {
  const threads = await host.threads(pullRequest).catch(orElse([], "INTEGRATION_REFUSED")).catch(orElse(undefined));
  const merge = await host.mergeStatus(pullRequest).catch(orElse(undefined));
  // It also leaves the queue by being merged, which may have happened since it was read.
  const hasLeftQueue = pullRequest.merge?.blocker === "queued" && merge?.blocker !== "queued";
  const isOutdated = hasLeftQueue && (await host.read(pullRequest.number)).state !== "open";
  return { threads: threads && visibleThreads(threads, author), merge: isOutdated ? undefined : merge };
}

/** Adds details to a pull request. It keeps the known ones that could not be read. Pure. */
export function withDetails(
  pullRequest: SessionPullRequest,
  { threads, merge }: Details,
  sent = pullRequest.feedback?.sent ?? [],
): SessionPullRequest {
  const { feedback: known, ...fields } = pullRequest;
  const feedback = threads === undefined ? known : summarize(pullRequest, threads, sent);
  return { ...fields, ...omitUndefined({ merge: merge && withQueueRemoval(merge, pullRequest.merge), feedback }) };
}

/** Reports that a commit has left the merge queue, until it is queued again. A reason from the host takes precedence. */
function withQueueRemoval(merge: MergeStatus, known: MergeStatus | undefined): MergeStatus {
  const removedFromQueue = known?.blocker === "queued" ? "It was removed from the merge queue." : known?.removedFromQueue;
  return merge.blocker === "queued" ? merge : { ...omitUndefined({ removedFromQueue }), ...merge };
}

/** Holds the merge back while checks with these names are missing. A host allows it as long as it knows of none. Pure. */
export function awaitingChecks(pullRequest: SessionPullRequest, names: readonly string[]): SessionPullRequest {
  const { merge, checks } = pullRequest;
  const isComplete = names.every((name) => checks.some((check) => check.name === name));
  if (isComplete || merge === undefined || merge.blocker !== undefined) return pullRequest;
  return { ...pullRequest, merge: { ...merge, ...blockedBy("checking", "Checks of the new commit have not started yet.") } };
}

/** Returns what stays true of a known pull request for a commit. Pure. */
export function keptFor(
  { number, commit, state, draft, base, checks }: SessionPullRequest,
  known: SessionPullRequest | null,
): Pick<SessionPullRequest, "feedback" | "merge" | "canDeleteBranch"> {
  if (known?.number !== number) return {};
  const { feedback, merge, canDeleteBranch } = known;
  if (known.commit !== commit) return feedback === undefined ? {} : { feedback: { ...feedback, checks: 0, version: commit } };
  const superseded = supersededFailures(known, { commit, checks });
  return omitUndefined({
    canDeleteBranch,
    feedback: feedback && { ...feedback, sent: feedback.sent.filter((id) => !superseded.includes(id)) },
    merge: state === "open" && draft === known.draft && base === known.base ? merge : undefined,
  });
}

/** Returns the method for a merge that the host allows. Pure. @throws GatewayError INVALID_STATE, INVALID_MESSAGE */
export function permittedMethod({ methods, blocker, message }: MergeStatus, wanted: MergeMethod | undefined): MergeMethod {
  // The token of an administrator could bypass the rules, so the host is not even asked.
  if (blocker !== undefined) throw new GatewayError("INVALID_STATE", `The pull request cannot be merged. ${message}`);
  const method = wanted ?? methods[0];
  if (method === undefined) throw new GatewayError("INVALID_STATE", "The repository permits no method of merging that the gateway has.");
  if (methods.includes(method)) return method;
  throw invalidField("/method", `must be one of: ${methods.join(", ")}`, `The repository does not permit the method ${method}.`);
}
