import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Job, JobState } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { counted } from "../page/format.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { JobRow, STATE_NAMES } from "./job-row.tsx";
import { useJobs } from "./use-jobs.ts";

/** Work that the gateway does in the background. */
export function JobsPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && may("automation:read") && <Jobs />}</SettingsFrame>;
}

function Jobs(): JSX.Element {
  const [state, setState] = useState<JobState | null>(null);
  const { value: jobs, problem: failure, hasMore, loadMore, reload } = useJobs(state);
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
          <select
            class="input job-filter"
            aria-label="Show"
            value={state ?? ""}
            onChange={({ currentTarget }) => setState((currentTarget.value || null) as JobState | null)}
          >
            <option value="">All jobs</option>
            {(Object.keys(STATE_NAMES) as JobState[]).map((name) => (
              <option key={name} value={name}>
                {STATE_NAMES[name]}
              </option>
            ))}
          </select>
        </div>
      </header>
      <p class="soft">What the gateway does in the background. A job that fails is tried again by itself, for up to a day.</p>
      <Problem message={problem} />
      {failure !== null && <Failure message={failure.message} onRetry={reload} />}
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
