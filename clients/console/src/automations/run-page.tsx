import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { RecordedRun, RecordedStep, StepStatus } from "#sdk";
import { HOLD_REASONS } from "../../../shared/automation-runs.ts";
import { creditText } from "../../../shared/cost-text.ts";
import { Markdown } from "../content/markdown/markdown.tsx";
import { may } from "../gateway/client.ts";
import { nameInSentence } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { sessions } from "../gateway/sessions.ts";
import { announce } from "../page/announce.ts";
import { clockTime, duration } from "../page/format.ts";
import { open, route } from "../page/router.ts";
import { noteInput } from "../page/unsaved.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { requested } from "../ui/requested.ts";
import { Dot, Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { GithubOutcome } from "./github-outcome.tsx";
import { CancelRunButton, RetryRunButton } from "./run-buttons.tsx";
import { ASKING, RunState } from "./run-state.tsx";
import { isOpen, useRunChanges } from "./use-run-changes.ts";

const STEP_STATUSES: Record<StepStatus, string> = {
  pending: "Not started",
  running: "Working",
  waiting: "Needs your decision",
  succeeded: "Done",
  failed: "Failed",
  rejected: "Rejected",
  skipped: "Skipped",
  cancelled: "Cancelled",
};

/** A run with its steps. Here people decide whether it continues. */
export function RunPage(): JSX.Element {
  const { value: page } = route;
  const runId = page.page === "automationRun" ? page.runId : "";
  const { value, problem, reload } = useLoaded(async () => {
    const { body: run } = await rest.automationRuns.read({ runId });
    const { name, createdBy } = (await rest.automations.read({ automationId: run.automationId })).body;
    return { run, name, createdBy };
  }, [runId]);
  useRunChanges(reload, value?.run.steps !== undefined && isOpen(value.run));
  if (value === null) {
    return (
      <PageFrame title="Run" back={{ page: "automations" }}>
        {problem === null ? <Skeleton lines={8} /> : <Failure message={problem} onRetry={reload} />}
      </PageFrame>
    );
  }
  const { run, name, createdBy } = value;
  return (
    <PageFrame
      title={name}
      back={{ page: "automation", automationId: run.automationId }}
      subtitle={
        <>
          <span class="soft">{clockTime(Date.parse(run.plannedAt))}</span>
          <RunState run={run} />
        </>
      }
      actions={
        isOpen(run) ? (
          <CancelRunButton runId={runId} onChanged={reload} />
        ) : (
          <RetryRunButton run={run} createdBy={createdBy} onRepeated={(id) => open({ page: "automationRun", runId: id })} />
        )
      }
    >
      {run.error !== undefined && <p class="banner bad">{run.error.message}</p>}
      {run.heldBy !== undefined && <p class="soft">{HOLD_REASONS[run.heldBy]}</p>}
      {run.retriedBy !== undefined && (
        <p>
          <Link to={{ page: "automationRun", runId: run.retriedBy }}>Show the run that repeats this one</Link>
        </p>
      )}
      {run.github !== undefined && <GithubOutcome post={run.github} />}
      <Steps run={run} onChanged={reload} />
    </PageFrame>
  );
}

function Steps({ run, onChanged }: { run: RecordedRun; onChanged: () => void }): JSX.Element {
  const { id: runId, steps = [], sessionId, answer } = run;
  if (steps.length === 0) {
    return (
      <section>
        {answer !== undefined && <Markdown text={answer} sessionId={sessionId} />}
        {sessionId !== undefined && (
          <Link to={{ page: "conversation", sessionId }} class="button">
            Open session
          </Link>
        )}
      </section>
    );
  }
  const isQuoted = (answer: string) => steps.some(({ status, question }) => status === "waiting" && question?.includes(answer));
  return (
    <ol class="run-steps" aria-label="Steps">
      {steps.map(({ answer, ...step }) => (
        <StepItem
          key={step.name}
          step={answer === undefined || isQuoted(answer) ? step : { ...step, answer }}
          runId={runId}
          onChanged={onChanged}
        />
      ))}
    </ol>
  );
}

const DOTS = {
  pending: "idle",
  running: "working",
  waiting: "needs-you",
  succeeded: "done",
  failed: "failed",
  rejected: "failed",
  skipped: "idle",
  cancelled: "idle",
} as const;

function StepItem({ step, runId, onChanged }: { step: RecordedStep; runId: string; onChanged: () => void }): JSX.Element {
  const { name, type, status, answer, question, sessionId, error, comment, startedAt, endedAt, cost } = step;
  const isAsking = status === "running" && Boolean(sessions.value?.get(sessionId ?? "")?.pendingCount);
  const facts = [
    isAsking ? ASKING : stepStateText(step),
    ...(type === "agent" && startedAt !== undefined && endedAt !== undefined
      ? [duration(Date.parse(endedAt) - Date.parse(startedAt))]
      : []),
    ...(cost === undefined ? [] : [creditText(cost)]),
  ];
  return (
    <li>
      <Dot state={DOTS[isAsking ? "waiting" : status]} />
      <div>
        <header>
          <strong>{name}</strong>
          <span class={status === "waiting" || isAsking ? "needs-you" : "soft"}>{facts.join(" · ")}</span>
          {sessionId !== undefined && may("session:read") && (
            <Link to={{ page: "conversation", sessionId }} aria-label={`Open session: ${name}`}>
              Open session
            </Link>
          )}
        </header>
        {answer !== undefined && <Markdown text={answer} sessionId={sessionId} />}
        {question !== undefined && (
          <div class={`question ${status === "waiting" ? "" : "decided"}`}>
            <Markdown text={question} />
          </div>
        )}
        {status === "waiting" && <DecisionForm runId={runId} step={step} onDecided={onChanged} />}
        {comment !== undefined && (
          <p class="comment" dir="auto">
            {comment}
          </p>
        )}
        {error !== undefined && <p class="bad">{error.message}</p>}
      </div>
    </li>
  );
}

function stepStateText({ type, status, decidedBy }: RecordedStep): string {
  const state = type === "approval" && status === "succeeded" ? "Approved" : STEP_STATUSES[status];
  if (decidedBy !== undefined) return `${state} by ${nameInSentence(decidedBy)}`;
  return type === "approval" && status === "rejected" ? "Nobody decided in time" : state;
}

/** Lets a person decide whether a run continues. */
function DecisionForm({ runId, step, onDecided }: { runId: string; step: RecordedStep; onDecided: () => void }): JSX.Element {
  const id = useId();
  const [comment, setComment] = useState("");
  const { run, isBusy, problem } = useAction();
  if (!may("automation:write")) return <p class="soft">You may not decide this.</p>;
  const decide = (approved: boolean) =>
    run(async () => {
      await requested(() => rest.automationRunSteps.decide({ runId, step: step.name, body: { approved, comment } }));
      announce(approved ? "Approved. The run continues." : "Rejected.");
      onDecided();
    });
  return (
    <form
      class="decision"
      onInput={noteInput}
      onSubmit={(event) => {
        event.preventDefault();
        decide(true);
      }}
    >
      <div class="field">
        <label for={id}>Comment for the next steps (optional)</label>
        <textarea
          id={id}
          class="input"
          dir="auto"
          rows={2}
          maxLength={10_000}
          value={comment}
          onInput={({ currentTarget }) => setComment(currentTarget.value)}
        />
      </div>
      <Problem message={problem} />
      <div class="options">
        <Button type="submit" variant="primary" disabled={isBusy}>
          Approve
        </Button>
        <Button disabled={isBusy} onClick={() => decide(false)}>
          Reject
        </Button>
        {step.decideUntil !== undefined && <span class="soft">Until {clockTime(Date.parse(step.decideUntil))}</span>}
      </div>
    </form>
  );
}
