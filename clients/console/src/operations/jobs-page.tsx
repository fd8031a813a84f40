import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Job, JobState } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { clockTime, counted, number } from "../page/format.ts";
import { useInterval } from "../page/reloading.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { requested } from "../ui/requested.ts";
import { Select } from "../ui/select.tsx";
import { Dot, Skeleton } from "../ui/status.tsx";
import { useFirstItems } from "../ui/use-lists.ts";

/** Names of the states of a job. */
const STATE_NAMES: Record<JobState, string> = {
  running: "Running",
  queued: "Waiting",
  failed: "Failed, will be tried again",
  dead: "Failed permanently",
  done: "Done",
  cancelled: "Cancelled",
};

/** Icons of the states that matter. */
const STATE_DOTS = { running: "working", failed: "needs-you", dead: "failed" } as const satisfies Partial<Record<JobState, string>>;

/** Number of jobs that are added to the list at once. */
const PAGE_SIZE = 50;
/** Time after which the list is loaded again, in ms: while a job runs or is about to, and otherwise. */
const BUSY_REFRESH_MS = 2000;
const IDLE_REFRESH_MS = 10_000;

/** Work that the gateway does in the background. */
export function JobsPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && may("automation:read") && <Jobs />}</SettingsFrame>;
}

function Jobs(): JSX.Element {
  const [state, setState] = useState<JobState | null>(null);
  const {
    value: jobs,
    problem: failure,
    hasMore,
    loadMore,
    reload,
  } = useFirstItems((page) => rest.jobs.list({ ...page, ...(state && { state }) }), PAGE_SIZE, [state]);
  useInterval(reload, jobs?.some((job) => job.state === "running" || job.state === "queued") ? BUSY_REFRESH_MS : IDLE_REFRESH_MS);
  const { run, isBusy, problem } = useAction();
  const change = (action: () => Promise<string>) =>
    run(async () => {
      announce(await requested(action));
      reload();
    });
  const ownerOf = ({ userId }: Job) => (userId === undefined || userId === identity.value?.userId ? null : displayName(userId));
  const deadTypes = new Set(state === "dead" ? jobs?.map(({ type }) => type) : []);
  const runAll = async () => {
    let count = 0;
    for (const type of deadTypes) count += (await rest.jobs.retryAll({ body: { type } })).body.count;
    return `${counted(count, "job runs", "jobs run")} again.`;
  };
  return (
    <section class="jobs">
      <header class="list-header">
        <h2>Jobs</h2>
        <div class="list-actions">
          {deadTypes.size > 0 && may("automation:write") && (
            <Button disabled={isBusy} onClick={() => change(runAll)}>
              Run all again
            </Button>
          )}
          <Select
            class="input job-filter"
            aria-label="Show"
            value={state ?? ""}
            choices={Object.entries(STATE_NAMES)}
            onChange={(next) => setState((next || null) as JobState | null)}
          >
            <option value="">All jobs</option>
          </Select>
        </div>
      </header>
      <p class="soft">Jobs are the gateway's work in the background. It retries a failed job for up to a day.</p>
      <Problem message={problem} />
      <Failure message={failure} onRetry={reload} />
      {failure === null && (
        <div class="card rows">
          {jobs === null && <Skeleton lines={3} />}
          {jobs?.length === 0 && <p class="soft padded">{state === null ? "There are no jobs." : "There are no such jobs."}</p>}
          {jobs?.map((job) => (
            <JobRow
              key={job.id}
              job={job}
              owner={ownerOf(job)}
              onRun={() => change(() => rest.jobs.retry({ jobId: job.id }).then(() => "The job runs again."))}
              onCancel={() => change(() => rest.jobs.cancel({ jobId: job.id }).then(() => "The job is cancelled."))}
            />
          ))}
        </div>
      )}
      {hasMore && (
        <Button class="job-earlier" onClick={loadMore}>
          Show earlier jobs
        </Button>
      )}
    </section>
  );
}

interface JobRowProps {
  readonly job: Job;
  /** Name of the member on whose behalf the job runs; null if it is the person, or nobody. */
  readonly owner: string | null;
  readonly onRun: () => void;
  readonly onCancel: () => void;
}

/** A job with its progress or failure, and what can be done about it. */
function JobRow({ job, owner, onRun, onCancel }: JobRowProps): JSX.Element {
  const { type, state, progress, message, error } = job;
  const name = jobName(type);
  const canRun = state !== "running" && state !== "done";
  const canCancel = state !== "cancelled" && state !== "done";
  return (
    <div class="setting job">
      <div class="job-body">
        <p class="job-name">
          {state in STATE_DOTS && <Dot state={STATE_DOTS[state as keyof typeof STATE_DOTS]} />}
          <span>{name}</span>
          <span class={state === "dead" ? "bad" : "soft"}>{STATE_NAMES[state]}</span>
        </p>
        {state === "running" && <progress max={1} {...(progress === 0 ? {} : { value: progress })} aria-label={`Progress of ${name}`} />}
        {message !== undefined && state !== "done" && <p dir="auto">{message}</p>}
        {error !== undefined && (
          <p class="bad" dir="auto">
            {error}
          </p>
        )}
        <p class="soft facts">{jobFacts(job, owner).join(" · ")}</p>
      </div>
      {may("automation:write") && (canRun || canCancel) && (
        <Menu label={`Actions for ${name}`} icon="more">
          {canRun && <MenuItem onClick={onRun}>{state === "queued" || state === "failed" ? "Run now" : "Run again"}</MenuItem>}
          {canCancel && <MenuItem onClick={onCancel}>Cancel the job</MenuItem>}
        </Menu>
      )}
    </div>
  );
}

function jobFacts({ state, attempts, createdAt, runAt, endedAt }: Job, owner: string | null): string[] {
  const time = (instant: string) => clockTime(Date.parse(instant));
  return [
    ...(owner === null ? [] : [`for ${owner}`]),
    endedAt === undefined ? `added ${time(createdAt)}` : `ended ${time(endedAt)}`,
    ...(runAt === undefined ? [] : [`${state === "queued" ? "starts" : "next attempt"} ${time(runAt)}`]),
    ...(attempts > 1 ? [`${number(attempts)} attempts`] : []),
  ];
}

/** Returns the name of a type such as `webhook.deliver`. */
function jobName(type: string): string {
  return `${type.charAt(0).toUpperCase()}${type.slice(1)}`.replace(".", ": ").replaceAll("_", " ");
}
