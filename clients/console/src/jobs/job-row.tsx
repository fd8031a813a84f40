import type { JSX } from "preact";
import type { Job, JobState } from "#sdk";
import { may } from "../gateway/client.ts";
import { clockTime, number } from "../page/format.ts";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { Dot } from "../ui/status.tsx";

/** Names of the states of a job. */
export const STATE_NAMES: Record<JobState, string> = {
  running: "Running",
  queued: "Waiting",
  failed: "Failed, will be tried again",
  dead: "Failed permanently",
  done: "Done",
  cancelled: "Cancelled",
};

interface JobRowProps {
  readonly job: Job;
  /** Name of the member on whose behalf the job runs; null if it is the person, or nobody. */
  readonly owner: string | null;
  readonly onRun: () => void;
  readonly onCancel: () => void;
}

/** Icons of the states that matter. */
const STATE_DOTS = { running: "working", failed: "needs-you", dead: "failed" } as const satisfies Partial<Record<JobState, string>>;

/** A job with its progress or failure, and what can be done about it. */
export function JobRow({ job, owner, onRun, onCancel }: JobRowProps): JSX.Element {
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
