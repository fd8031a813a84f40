import type { PullRequestCheck, SessionPullRequest } from "../../../../generated/gateway/types.ts";
import { orElse } from "../../failures.ts";
import { type CheckResult, failedNames, type HostedCheck, type HostedChecks, MAX_PAGES, toCheck } from "../code-host.ts";
import { downloadEnd } from "../job-log.ts";
import { isSatisfied } from "../merge-blockers.ts";
import { type AskGithub, GithubRejection, type RepositoryPath } from "./github-client.ts";
import { allPages } from "./github-pages.ts";
import { type RepositoryRequest, repositoryRequest } from "./repository-request.ts";

/** By the conclusion of a run or the state of a commit status. All others count as failures. */
const RESULTS: Readonly<Record<string, CheckResult>> = {
  success: "passed",
  pending: "pending",
  neutral: "skipped",
  skipped: "skipped",
  cancelled: "cancelled",
  stale: "cancelled",
};
/** Events whose runs GitHub neither shows in a pull request nor counts for its rules. */
const UNRELATED_EVENTS: readonly string[] = [
  "workflow_dispatch",
  "repository_dispatch",
  "workflow_run",
  "schedule",
  "issues",
  "issue_comment",
  "pull_request_review_comment",
  "create",
];
/** Time for which check runs are not requested again after a denial, in ms. Unlike an unchanged response, a denial is not free. */
const DENIED_MS = 60_000;
const OTHER_APPS = "GitHub reports a check that has not passed. The token cannot read the checks of other apps than Actions.";

/** The common fields of check runs, workflow runs and jobs. */
interface Run {
  readonly id: number | bigint;
  readonly name?: string | null;
  readonly status: string | null;
  readonly conclusion: string | null;
  readonly html_url: string | null;
}

interface WorkflowRun extends Run {
  readonly workflow_id: number;
  readonly event: string;
  readonly head_branch: string | null;
  readonly check_suite_id?: Run["id"];
  /** Start of its latest attempt. */
  readonly run_started_at?: string;
}

/** Check runs, workflow runs and commit statuses at GitHub. Its methods are those of a `CodeHost`. */
export class GithubChecks {
  readonly #ask: AskGithub;
  readonly #request: RepositoryRequest;
  readonly #repository: RepositoryPath;
  readonly #networks: readonly string[];
  #deniedUntil = 0;

  /** @param networks private networks in which logs may be */
  constructor(ask: AskGithub, repository: RepositoryPath, networks: readonly string[]) {
    this.#ask = ask;
    this.#request = repositoryRequest(ask, repository);
    this.#repository = repository;
    this.#networks = networks;
  }

  async list({ number, commit }: Pick<SessionPullRequest, "number" | "commit">): Promise<HostedChecks> {
    const { seesAllApps, ...found } = await this.#ofCommit(commit);
    const mayHideCheck = !seesAllApps && found.problem === undefined && found.checks.every(isSatisfied);
    return mayHideCheck && (await this.#isUnstable(number, commit)) ? { ...found, problem: OTHER_APPS } : found;
  }

  async failedOnBranch(branch: string, commit: string): Promise<string[]> {
    return failedNames(await this.#ofCommit(commit, branch));
  }

  /** @param branch leaves out the workflow runs of other branches that have the same commit */
  async #ofCommit(commit: string, branch?: string): Promise<HostedChecks & { seesAllApps: boolean }> {
    const isDenied = performance.now() < this.#deniedUntil;
    // Each list needs its own permission. A fine-grained token cannot have the one for check runs.
    const [suites, runs, statuses] = await Promise.all([
      isDenied ? null : this.#checkRuns(commit).catch(nullIfNotPermitted),
      // A server can have Actions turned off.
      this.#workflowRuns(commit).catch(orElse([], "NOT_FOUND")).catch(nullIfNotPermitted),
      this.#statuses(commit).catch(nullIfNotPermitted),
    ]);
    if (!isDenied && suites === null && runs !== null) this.#deniedUntil = performance.now() + DENIED_MS;
    const related = (runs ?? []).filter((run) => !UNRELATED_EVENTS.includes(run.event) && (!branch || run.head_branch === branch));
    const ofWorkflows = newestRuns(related).map(async (run) =>
      checksOfRun(run, suites === null ? await this.#jobs(run) : (suites.get(run.check_suite_id) ?? [])),
    );
    const others = [...(suites ?? [])].flatMap(([id, checks]) => (runs?.some((run) => run.check_suite_id === id) ? [] : checks));
    const checks = [...(await Promise.all(ofWorkflows)).flat(), ...others, ...(statuses ?? [])];
    const missing = [...(suites === null && runs === null ? ["Actions"] : []), ...(statuses === null ? ["Commit statuses"] : [])];
    const problem = `The token cannot read all checks. Give it read access to ${missing.join(" and ")}.`;
    return { checks, seesAllApps: suites !== null, ...(missing.length > 0 && { problem }) };
  }

  async rerun(key: string): Promise<void> {
    const [operation, id] = key.split(" ") as ["rerun" | "rerun-failed-jobs", string];
    await this.#request(`POST ./actions/runs/{run_id}/${operation}`, { run_id: Number(id) });
  }

  /** Returns the check runs by the ID of their suite. Each workflow run has its own suite. */
  async #checkRuns(ref: string): Promise<Map<Run["id"] | undefined, HostedCheck[]>> {
    const runs = await allPages(
      MAX_PAGES,
      async (page) => (await this.#request("GET ./commits/{ref}/check-runs", { ref, ...page })).check_runs,
    );
    const toHostedCheck = ({ app, output, ...run }: (typeof runs)[number]): HostedCheck => ({
      ...checkOf(run),
      description: [output.title, output.summary, output.text].filter(Boolean).join("\n"),
      ...(app?.slug === "github-actions" && { readLog: () => this.#log(run) }),
      ...(output.annotations_count > 0 && { readAnnotations: () => this.#annotations(run) }),
    });
    const suites = Map.groupBy(runs, (run) => run.check_suite?.id);
    return new Map([...suites].map(([id, ofSuite]) => [id, ofSuite.map(toHostedCheck)]));
  }

  #workflowRuns(commit: string): Promise<WorkflowRun[]> {
    return allPages(MAX_PAGES, async (page) => (await this.#request("GET ./actions/runs", { head_sha: commit, ...page })).workflow_runs);
  }

  #jobs({ id }: Run): Promise<HostedCheck[]> {
    return allPages(MAX_PAGES, async (paging) => {
      const { jobs } = await this.#request("GET ./actions/runs/{run_id}/jobs", { run_id: Number(id), ...paging });
      return jobs.map((job) => ({ ...checkOf(job), readLog: () => this.#log(job) }));
    });
  }

  #statuses(ref: string): Promise<HostedCheck[]> {
    return allPages(MAX_PAGES, async (paging) => {
      const { statuses } = await this.#request("GET ./commits/{ref}/status", { ref, ...paging });
      return statuses.map(({ context, state, target_url: url, description }) => ({
        ...toCheck(context, RESULTS[state] ?? "failed", url),
        description,
      }));
    });
  }

  /** Whether GitHub allows the merge of a commit although a check has not passed. */
  async #isUnstable(number: number, commit: string): Promise<boolean> {
    const pull = await this.#request("GET ./pulls/{pull_number}", { pull_number: number });
    return pull.head.sha === commit && pull.mergeable_state === "unstable";
  }

  /** Reads the annotations of a check run. Warnings are left out if there are failures. */
  async #annotations({ id }: Run): Promise<string[]> {
    const all = await this.#request("GET ./check-runs/{check_run_id}/annotations", { check_run_id: Number(id), per_page: 100 });
    const failures = all.filter(({ annotation_level: level }) => level === "failure");
    return (failures.length > 0 ? failures : all).map(({ path, start_line: line, title, message }) =>
      // Actions uses this path for messages that are about no file.
      [path !== ".github" && `${path}:${line}`, title, message].filter(Boolean).join(": ").replace(/\s+/g, " "),
    );
  }

  /** Reads the log of a job of Actions, whose ID is that of its check run. GitHub redirects to a signed URL. */
  async #log({ id }: Run): Promise<string | null> {
    const job = { ...this.#repository, job_id: Number(id) };
    const { headers, data } = await this.#ask(async (octokit) => ({
      data: await octokit.request("GET /repos/{owner}/{repo}/actions/jobs/{job_id}/logs", job),
    }));
    // The client has followed a redirect within the server.
    if (headers.location === undefined) return typeof data === "string" ? data : null;
    const response = await downloadEnd(this.#networks, headers.location).catch(() => null);
    return response?.ok ? response.text() : null;
  }
}

/** Returns null if the token lacks a permission. Throws other rejections, such as for single sign-on, whose reason the user needs. */
function nullIfNotPermitted(error: unknown): null {
  if (error instanceof GithubRejection && !/not accessible by/i.test(error.reason)) throw error;
  return orElse(null, "INTEGRATION_REFUSED")(error);
}

/** Returns the newest run of each workflow for each kind of event. GitHub's lists keep the superseded ones. */
function newestRuns(runs: readonly WorkflowRun[]): WorkflowRun[] {
  const sorted = runs.toSorted((a, b) => (a.run_started_at ?? "").localeCompare(b.run_started_at ?? "") || Number(a.id) - Number(b.id));
  return [...new Map(sorted.map((run) => [`${run.workflow_id} ${run.event}`, run])).values()];
}

/** Returns the jobs of a run, and the run itself if it waits or has ended without a job that shows this. */
function checksOfRun(run: WorkflowRun, jobs: readonly HostedCheck[]): HostedCheck[] {
  // With this conclusion, a maintainer has yet to approve the run.
  const own = checkOf(run.conclusion === "action_required" ? { ...run, status: "waiting" } : run);
  // A job that exceeds its time limit is cancelled, which can fail the run.
  const explainsRun = ({ state, cancelled }: HostedCheck) =>
    state === own.state || state === "pending" || (cancelled && own.state === "failed");
  const isShown = isSatisfied(own) || (own.cancelled ? jobs.length > 0 : jobs.some(explainsRun));
  const description = own.state === "failed" ? "The workflow has failed outside of its jobs. Its file may be invalid." : undefined;
  const checks = isShown ? jobs : [...jobs, { ...own, description }];
  const canRerun = own.state !== "pending" && run.conclusion !== "startup_failure";
  const rerunKey = `${isShown ? "rerun-failed-jobs" : "rerun"} ${run.id}`;
  return checks.map((check) => (canRerun && (check.state === "failed" || check.cancelled) ? { ...check, rerunKey } : check));
}

function checkOf({ name, status, conclusion, html_url: url }: Run): PullRequestCheck {
  return toCheck(name || "Workflow", status === "completed" ? (RESULTS[conclusion ?? ""] ?? "failed") : "pending", url);
}
