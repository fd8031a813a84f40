import type { JSX } from "preact";
import type { RecordedRun, RunStatus } from "#sdk";
import { sessions } from "../gateway/sessions.ts";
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

/** State of a run or step whose agent has asked a question, or for a permission. */
export const ASKING = "Waits for an answer";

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
  const { id: runId, nothingToReport, rejected, endedAt, startedAt, plannedAt } = run;
  const sessionId = askingSession(run);
  const status = sessionId === undefined ? run.status : "waiting";
  const name = sessionId !== undefined ? ASKING : nothingToReport ? "Nothing to report" : rejected ? "Rejected" : STATUSES[status];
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
      {isLink && status === "waiting" ? (
        <Link to={sessionId === undefined ? { page: "automationRun", runId } : { page: "conversation", sessionId }}>{label}</Link>
      ) : (
        label
      )}
      <time class="soft" dateTime={time}>
        {ago(Date.parse(time), now.value)}
      </time>
    </>
  );
}

/** Returns the ID of a session in which the agent of a run waits for a person; undefined if there is none. */
function askingSession({ id, status, sessionId }: RecordedRun): string | undefined {
  if (status !== "running") return undefined;
  const asking = [...(sessions.value?.values() ?? [])].flatMap(({ session, pendingCount }) => (pendingCount > 0 ? session : []));
  return asking.find((session) => session.id === sessionId || Object(session.metadata["automation"]).runId === id)?.id;
}
