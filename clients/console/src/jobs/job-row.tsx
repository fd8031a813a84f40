import type { JSX } from "preact";
import type { Job, JobState } from "#sdk";
import { may } from "../gateway/client.ts";
import { clockTime } from "../page/format.ts";
import { jobsText as text } from "../texts/jobs.ts";
import { Menu } from "../ui/menu.tsx";
import { Dot } from "../ui/status.tsx";

interface JobRowProps {
  readonly job: Job;
  /** Name of the member on whose behalf the job runs; null if it is the person, or nobody. */
  readonly owner: string | null;
  readonly onRun: () => void;
  readonly onCancel: () => void;
}

/** Icons of the states that matter. */
const DOTS = { running: "working", failed: "needs-you", dead: "failed" } as const satisfies Partial<Record<JobState, string>>;

/** A job with its progress or failure, and what can be done about it. */
export function JobRow({ job, owner, onRun, onCancel }: JobRowProps): JSX.Element {
  const { type, state, progress, message, error } = job;
  const name = text.nameOf(type);
  const canRun = state !== "running" && state !== "done";
  const canCancel = state !== "cancelled" && state !== "done";
  return (
    <div class="setting job">
      <div class="job-body">
        <p class="job-name">
          {state in DOTS && <Dot state={DOTS[state as keyof typeof DOTS]} />}
          <span>{name}</span>
          <span class={state === "dead" ? "bad" : "soft"}>{text.states[state]}</span>
        </p>
        {state === "running" && <progress max={1} {...(progress === 0 ? {} : { value: progress })} aria-label={text.progressOf(name)} />}
        {message !== undefined && state !== "done" && <p dir="auto">{message}</p>}
        {error !== undefined && (
          <p class="bad" dir="auto">
            {error}
          </p>
        )}
        <p class="soft facts">{factsOf(job, owner).join(" · ")}</p>
      </div>
      {may("automation:write") && (canRun || canCancel) && (
        <Menu label={text.actionsFor(name)} icon="more">
          {canRun && (
            <button type="button" onClick={onRun}>
              {state === "queued" || state === "failed" ? text.runNow : text.runAgain}
            </button>
          )}
          {canCancel && (
            <button type="button" onClick={onCancel}>
              {text.cancel}
            </button>
          )}
        </Menu>
      )}
    </div>
  );
}

function factsOf({ state, attempts, createdAt, runAt, endedAt }: Job, owner: string | null): string[] {
  const time = (instant: string) => clockTime(Date.parse(instant));
  return [
    ...(owner === null ? [] : [text.ofMember(owner)]),
    endedAt === undefined ? text.added(time(createdAt)) : text.ended(time(endedAt)),
    ...(runAt === undefined ? [] : [(state === "queued" ? text.starts : text.next)(time(runAt))]),
    ...(attempts > 1 ? [text.attempts(attempts)] : []),
  ];
}
