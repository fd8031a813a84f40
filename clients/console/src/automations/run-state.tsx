import type { JSX } from "preact";
import type { RecordedRun, RunStatus } from "#sdk";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { Link } from "../ui/link.tsx";
import { Dot } from "../ui/status.tsx";

const STATUSES: Record<RunStatus, string> = {
  queued: "Waiting to start",
  running: "Running",
  waiting: "Needs your decision",
  succeeded: "Done",
  failed: "Failed",
  cancelled: "Cancelled",
  skipped: "Skipped",
  missed: "Missed",
};

const DOTS = {
  queued: "working",
  running: "working",
  waiting: "needs-you",
  succeeded: "idle",
  failed: "failed",
  cancelled: "idle",
  skipped: "idle",
  missed: "idle",
} as const satisfies Record<RunStatus, string>;
const CLASSES: Readonly<Partial<Record<RunStatus, string>>> = {
  running: "working",
  waiting: "needs-you",
  succeeded: "good",
  failed: "bad",
};

/** Whether a run works, needs somebody, or how it has ended. */
export function RunState({ run, isLink = false }: { run: RecordedRun; isLink?: boolean }): JSX.Element {
  const { id: runId, status, nothingToReport, endedAt, startedAt, plannedAt } = run;
  const name = nothingToReport === true ? "Nothing to report" : STATUSES[status];
  const isQuiet = nothingToReport === true || CLASSES[status] === undefined;
  const label = (
    <span class={`run-state ${isQuiet ? "soft" : CLASSES[status]}`}>
      {DOTS[status] !== "idle" && <Dot state={DOTS[status]} />}
      {name}
    </span>
  );
  const time = endedAt ?? startedAt ?? plannedAt;
  return (
    <>
      {isLink && status === "waiting" ? <Link to={{ page: "automationRun", runId }}>{label}</Link> : label}
      <time class="soft" dateTime={time}>
        {ago(Date.parse(time), now.value)}
      </time>
    </>
  );
}
