import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { RecordedRun, RunCause } from "#sdk";
import { HOLD_REASONS } from "../../../shared/automation-runs.ts";
import { collect } from "../../../shared/collect.ts";
import { creditText } from "../../../shared/cost-text.ts";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { clockTime, duration } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { GithubOutcome } from "./github-outcome.tsx";
import { CancelRunButton, RetryRunButton } from "./run-buttons.tsx";
import { RunState } from "./run-state.tsx";
import { isOpen } from "./use-run-changes.ts";

const CAUSES: Record<RunCause, string> = {
  schedule: "by schedule",
  interval: "by schedule",
  event: "at an event",
  webhook: "by a call",
  user: "by hand",
};

/** Number of runs that are shown at first, and added on request. */
const SHOWN = 20;

interface RunHistoryProps {
  readonly automationId: string;
  readonly createdBy: string;
  readonly isWorkflow: boolean;
  /** Changes when there may be something new. */
  readonly changes: number;
}

/** The runs of an automation, newest first. */
export function RunHistory({ automationId, createdBy, isWorkflow, changes }: RunHistoryProps): JSX.Element {
  const [count, setCount] = useState(SHOWN);
  const { value, problem, reload } = useLoaded(() => runsOf(automationId, count), [automationId, count, changes]);
  return (
    <section>
      <h2>History</h2>
      <Failure message={problem} onRetry={reload} />
      {value === null && problem === null && <Skeleton lines={4} />}
      {value !== null && (
        <div class="card rows">
          {value.runs.length === 0 && <p class="soft padded">It has not run yet.</p>}
          {value.runs.map((run) => (
            <RunRow key={run.id} run={run} createdBy={createdBy} isWorkflow={isWorkflow} onChanged={reload} />
          ))}
        </div>
      )}
      {value?.hasMore === true && (
        <Button size="small" onClick={() => setCount(count + SHOWN)}>
          Show earlier runs
        </Button>
      )}
    </section>
  );
}

interface RunRowProps extends Pick<RunHistoryProps, "createdBy" | "isWorkflow"> {
  readonly run: RecordedRun;
  readonly onChanged: () => void;
}

function RunRow({ run, createdBy, isWorkflow, onChanged }: RunRowProps): JSX.Element {
  const { id: runId, status, sessionId, startedAt, endedAt, plannedAt, cost, error, answer, nothingToReport } = run;
  const time = clockTime(Date.parse(plannedAt));
  const facts = [
    CAUSES[run.cause],
    ...(run.retryOf === undefined ? [] : ["repeats an earlier run"]),
    ...(run.retriedBy === undefined ? [] : ["was run again"]),
    ...(startedAt === undefined || endedAt === undefined ? [] : [duration(Date.parse(endedAt) - Date.parse(startedAt))]),
    ...(cost === undefined ? [] : [creditText(cost)]),
  ];
  return (
    <div class="setting run-row">
      <div>
        <p class="run-line">
          <RunState run={run} />
          <span class="soft">{facts.join(" · ")}</span>
        </p>
        {error !== undefined && <p class="bad">{error.message}</p>}
        {run.heldBy !== undefined && <p class="soft">{HOLD_REASONS[run.heldBy]}</p>}
        {run.github !== undefined && <GithubOutcome post={run.github} />}
        {status === "skipped" && <p class="soft">The run before had not ended.</p>}
        {status === "missed" && <p class="soft">The gateway was not running.</p>}
        {answer !== undefined && nothingToReport === undefined && (
          <p class="answer" dir="auto">
            {answer}
          </p>
        )}
      </div>
      {isOpen(run) && <CancelRunButton runId={runId} onChanged={onChanged} />}
      <RetryRunButton run={run} createdBy={createdBy} onRepeated={onChanged} />
      {isWorkflow && startedAt !== undefined && (
        <Link to={{ page: "automationRun", runId }} class="button small" aria-label={`Show steps: ${time}`}>
          Show steps
        </Link>
      )}
      {sessionId !== undefined && may("session:read") && (
        <Link to={{ page: "conversation", sessionId }} class="button small" aria-label={`Open session: ${time}`}>
          Open session
        </Link>
      )}
    </div>
  );
}

async function runsOf(automationId: string, count: number): Promise<{ runs: readonly RecordedRun[]; hasMore: boolean }> {
  const runs = await collect(rest.automations.runs({ automationId, limit: Math.min(100, count + 1) }), count + 1);
  return { runs: runs.slice(0, count), hasMore: runs.length > count };
}
