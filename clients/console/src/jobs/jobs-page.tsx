import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Job, JobState } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { text as general } from "../texts/en.ts";
import { jobsText as text } from "../texts/jobs.ts";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { JobRow } from "./job-row.tsx";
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
    return text.allRun(count);
  };
  return (
    <section class="jobs">
      <header class="list-header">
        <h2>{general.jobs}</h2>
        <div class="list-actions">
          {deadTypes.size > 0 && may("automation:write") && (
            <button type="button" class="button" disabled={isBusy} onClick={() => change(runAll)}>
              {text.runAll}
            </button>
          )}
          <select
            class="input job-filter"
            aria-label={text.show}
            value={state ?? ""}
            onChange={({ currentTarget }) => setState((currentTarget.value || null) as JobState | null)}
          >
            <option value="">{text.all}</option>
            {(Object.keys(text.states) as JobState[]).map((name) => (
              <option key={name} value={name}>
                {text.states[name]}
              </option>
            ))}
          </select>
        </div>
      </header>
      <p class="soft">{text.why}</p>
      <Problem message={problem} />
      {failure !== null && <Failure message={failure.message} onRetry={reload} />}
      {failure === null && (
        <div class="card rows">
          {jobs === null && <Skeleton lines={3} />}
          {jobs?.length === 0 && <p class="soft padded">{state === null ? text.nothingYet : text.nothing}</p>}
          {jobs?.map((job) => (
            <JobRow
              key={job.id}
              job={job}
              owner={ownerOf(job)}
              onRun={() => change(() => rest.jobs.retry({ jobId: job.id }).then(() => text.runs))}
              onCancel={() => change(() => rest.jobs.cancel({ jobId: job.id }).then(() => text.cancelled))}
            />
          ))}
        </div>
      )}
      {hasMore && (
        <button type="button" class="button job-earlier" onClick={loadMore}>
          {text.earlier}
        </button>
      )}
    </section>
  );
}
