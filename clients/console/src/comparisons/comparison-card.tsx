import "../styles/comparisons.css";
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { Attempt, Comparison } from "#sdk";
import { hasFailed, isActive } from "../gateway/open-comparisons.ts";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { comparisonsText as text } from "../texts/comparisons.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Link } from "../ui/link.tsx";
import { Dot } from "../ui/status.tsx";
import { AttemptRows, type AttemptTask } from "./attempt-rows.tsx";
import { isUnfinished, runsOf } from "./comparison-state.ts";
import { OutputDialog } from "./output-dialog.tsx";

interface ComparisonCardProps {
  readonly comparison: Comparison;
  /** Whether it is on another page, and links to its own. */
  readonly isBrief: boolean;
  readonly onChange: () => void;
  /** Further buttons of the header. */
  readonly children?: ComponentChildren;
}

/** The table of the attempts of a comparison. */
export function ComparisonCard({ comparison, isBrief, onChange, children }: ComparisonCardProps): JSX.Element {
  const { id: comparisonId, name, state, round, attempts, testCommand } = comparison;
  const [task, setTask] = useState<AttemptTask | null>(null);
  const close = () => setTask(null);
  const keep = async ({ sessionId }: Attempt) => {
    await rest.comparisons.keep({ comparisonId, body: { sessionId } });
    open({ page: "conversation", sessionId });
  };
  const send = ({ sessionId }: Attempt) => rest.comparisons.feedback({ comparisonId, body: { sessionId } }).then(onChange);
  const runs = runsOf(comparison);
  const progress = state === "testing" && text.progress(runs.filter(({ run }) => !isUnfinished(run)).length, runs.length);
  const facts = [progress, round > 1 && text.round(round), testCommand && text.testedWith];
  const [first, second] = attempts.filter(({ changes }) => changes !== undefined && changes.files > 0);
  const columns = [text.attempt, ...(testCommand === undefined ? [] : Object.values(text.columns)), text.changes, text.time, text.cost];
  return (
    <div class="card comparison-card">
      <header>
        {isActive(comparison) && <Dot state="working" />}
        {isBrief ? (
          <h3 dir="auto">
            <Link to={{ page: "comparison", comparisonId }}>{name}</Link>
          </h3>
        ) : (
          <h2>{hasFailed(comparison) ? text.allFailed : text.states[state]}</h2>
        )}
        <span class="soft">
          {facts.filter(Boolean).join(" · ")} <code>{testCommand}</code>
        </span>
        {first && second && (
          <Link to={{ page: "comparison", comparisonId, from: first.sessionId, to: second.sessionId }}>{text.compareChanges}</Link>
        )}
        {children}
      </header>
      <div class="comparison-scroller">
        <table class="comparison-table attempts-table" aria-label={name}>
          <thead>
            <tr>
              {columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
              <th scope="col">
                <span class="unseen">{text.choice}</span>
              </th>
            </tr>
          </thead>
          {attempts.map((attempt) => (
            <AttemptRows key={attempt.sessionId} comparison={comparison} attempt={attempt} width={columns.length} onTask={setTask} />
          ))}
        </table>
      </div>
      {task?.name === "output" && <OutputDialog comparison={comparison} runs={task.runs} onClose={close} />}
      {task?.name === "keep" && (
        <ConfirmDialog
          title={text.keepAttempt(task.attempt.name)}
          action={text.keep}
          cancel={text.cancel}
          onConfirm={() => keep(task.attempt)}
          onClose={close}
        >
          <p>{text.keepEffects}</p>
        </ConfirmDialog>
      )}
      {task?.name === "feedback" && (
        <ConfirmDialog
          title={text.sendFailures(task.attempt.name)}
          action={text.send}
          cancel={text.cancel}
          onConfirm={() => send(task.attempt)}
          onClose={close}
        >
          <p>{text.sendEffects}</p>
        </ConfirmDialog>
      )}
    </div>
  );
}
