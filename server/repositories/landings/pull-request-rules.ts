/* Decides what the state of its pull request means for a landing. Stricter than hosts, which wait only for required checks. Pure. */
import type { PullRequestCheck, SessionPullRequest } from "../../../generated/gateway/types.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import { digest } from "../pull-requests/feedback/feedback.ts";
import type { LandingEvent, Note, WaitLimit } from "./landing-events.ts";
import { DEFAULT_WAIT } from "./landing-phases.ts";
import type { StoredLanding } from "./stored-landing.ts";

/** Time between two reads of a pull request, in ms. Its checks must be the same in two reads, because they appear one after the other. */
export const SETTLE_MS = 10_000;
const FOR_START: WaitLimit = { ms: 600_000, reason: "checks" };
const FOR_END: WaitLimit = { ...DEFAULT_WAIT, reason: "checks" };
const FOR_REVIEW: WaitLimit = { ...DEFAULT_WAIT, ms: 7 * 86_400_000, isForPerson: true };

/** Returns a value that changes with the checks and with the host's consent to the merge. */
export function conditionKey({ commit, checks, merge }: SessionPullRequest): string {
  return digest(commit, checks, merge?.blocker);
}

export function isSettled({ waiting }: StoredLanding, pullRequest: SessionPullRequest, now: number): boolean {
  return waiting?.key === conditionKey(pullRequest) && now - waiting.since >= SETTLE_MS;
}

export function waitFor(pullRequest: SessionPullRequest, message: string, limit = DEFAULT_WAIT): LandingEvent {
  return { type: "waiting", message, key: conditionKey(pullRequest), limit };
}

export function checkNames({ checks }: SessionPullRequest, isSelected: (check: PullRequestCheck) => unknown): string[] {
  return [...new Set(checks.filter(isSelected).map(({ name }) => name))];
}

/** Returns the event for a pull request that somebody else has ended or given another base; null if nobody has. */
export function foreignEnd({ work, base, pullRequestUrl }: StoredLanding, pullRequest: SessionPullRequest): LandingEvent | null {
  const { state, commit, number } = pullRequest;
  // The rest of the URL changes when the repository is renamed.
  if (state === "closed" || !pullRequestUrl?.endsWith(`/${number}`)) return { type: "abandoned", message: "The pull request was closed." };
  if (pullRequest.base !== base) return { type: "abandoned", message: `The pull request now has the base ${pullRequest.base}.` };
  if (state === "open") return null;
  if (commit === work.head) return { type: "merged", message: "The pull request was merged at its server." };
  return { type: "abandoned", message: "The pull request was merged with another commit than that of the session." };
}

/** Returns the event for checks that have no result yet; null once they have passed or failed. */
export function unfinishedChecks({ options, failedChecks, pushed }: StoredLanding, pullRequest: SessionPullRequest): LandingEvent | null {
  const { checks, checksProblem } = pullRequest;
  const inState = (wanted: PullRequestCheck["state"]) => checkNames(pullRequest, ({ state }) => state === wanted);
  const [pending, failed, passed] = [inState("pending"), inState("failed"), inState("passed")];
  if (checksProblem !== undefined) return waitFor(pullRequest, checksProblem, FOR_END);
  if (pending.length > 0) return waitFor(pullRequest, `These checks have not ended: ${abbreviatedPaths(pending)}.`, FOR_END);
  const names = checkNames(pullRequest, ({ name, canRerun, optional }) => canRerun && !optional && !pushed?.reruns.includes(name));
  if (names.length > 0) return { type: "checks_restarted", names };
  // One failure often cancels the other jobs of its matrix.
  if (failed.length > 0) return null;
  const cancelled = checkNames(pullRequest, (check) => check.cancelled);
  if (cancelled.length > 0) return waitFor(pullRequest, `Run these cancelled checks again: ${abbreviatedPaths(cancelled)}.`, FOR_START);
  const missing = failedChecks.filter((name) => !passed.includes(name));
  if (missing.length > 0)
    return waitFor(pullRequest, `These checks failed, and have not run since: ${abbreviatedPaths(missing)}.`, FOR_START);
  if (passed.length > 0 || options.allowNoChecks) return null;
  const cause = checks.length === 0 ? "No check has started." : "All checks were skipped.";
  return waitFor(pullRequest, `${cause} If the repository has none, stop the landing and land without checks.`, FOR_START);
}

/** Returns the event for a rule of the host that is not met; null if the landing can continue. */
export function unmetRule({ options }: StoredLanding, pullRequest: SessionPullRequest): LandingEvent | null {
  if (pullRequest.merge === undefined) return waitFor(pullRequest, "The server has not reported whether the pull request can be merged.");
  const { blocker } = pullRequest.merge;
  const message = `The pull request cannot be merged yet. ${pullRequest.merge.message ?? ""}`;
  if (blocker === undefined || blocker === "queued") return null;
  if (blocker === "checks") return waitFor(pullRequest, message, FOR_START);
  if (blocker === "checking" || blocker === "conflict") return waitFor(pullRequest, message);
  if (options.stopBeforeMerge) return null;
  if (blocker === "permission" || blocker === "draft") return { type: "held", reason: "blocked", message };
  return waitFor(pullRequest, message, blocker === "review" ? FOR_REVIEW : DEFAULT_WAIT);
}

export function checksPassed({ pushed }: StoredLanding, pullRequest: SessionPullRequest): LandingEvent {
  const passed = checkNames(pullRequest, ({ state }) => state === "passed");
  const repeated = passed.filter((name) => pushed?.reruns.includes(name));
  const notes: Note[] = [];
  if (repeated.length > 0)
    notes.push({ kind: "flaky", text: `These checks passed only in their second run: ${abbreviatedPaths(repeated)}.` });
  if (passed.length > 0) notes.push({ kind: "passed", text: `The checks pass: ${abbreviatedPaths(passed)}.` });
  return { type: "checks_passed", usesQueue: pullRequest.merge?.usesQueue === true, notes };
}
