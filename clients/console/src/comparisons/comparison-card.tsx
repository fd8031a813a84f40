import { useDialog } from "../ui/use-dialog.ts";
import "../styles/comparisons.css";
import type { ComponentChildren, JSX } from "preact";
import type { Attempt, Comparison } from "#sdk";
import { hasFailed, isActive } from "../gateway/open-comparisons.ts";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Link } from "../ui/link.tsx";
import { Dot } from "../ui/status.tsx";
import { AttemptRows, type AttemptTask, TEST_COLUMNS } from "./attempt-rows.tsx";
import { isUnfinished, runsOf, STATE_NAMES } from "./comparison-state.ts";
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
  const { task, show, close } = useDialog<AttemptTask>();
  const keep = async ({ sessionId }: Attempt) => {
    await rest.comparisons.keep({ comparisonId, body: { sessionId } });
    open({ page: "conversation", sessionId });
  };
  const send = ({ sessionId }: Attempt) => rest.comparisons.feedback({ comparisonId, body: { sessionId } }).then(onChange);
  const runs = runsOf(comparison);
  const progress = state === "testing" && `${runs.filter(({ run }) => !isUnfinished(run)).length} of ${runs.length} test runs`;
  const facts = [progress, round > 1 && `round ${round}`, testCommand && "tested with"];
  const [first, second] = attempts.filter(({ changes }) => changes !== undefined && changes.files > 0);
  const columns = ["Attempt", ...(testCommand === undefined ? [] : Object.values(TEST_COLUMNS)), "Changes", "Time", "Cost"];
  return (
    <div class="card comparison-card">
      <header>
        {isActive(comparison) && <Dot state="working" />}
        {isBrief ? (
          <h3 dir="auto">
            <Link to={{ page: "comparison", comparisonId }}>{name}</Link>
          </h3>
        ) : (
          <h2>{hasFailed(comparison) ? "All attempts failed" : STATE_NAMES[state]}</h2>
        )}
        <span class="soft">
          {facts.filter(Boolean).join(" · ")} <code>{testCommand}</code>
        </span>
        {first && second && (
          <Link to={{ page: "comparison", comparisonId, from: first.sessionId, to: second.sessionId }}>Compare changes</Link>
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
                <span class="unseen">Choice</span>
              </th>
            </tr>
          </thead>
          {attempts.map((attempt) => (
            <AttemptRows key={attempt.sessionId} comparison={comparison} attempt={attempt} width={columns.length} onTask={show} />
          ))}
        </table>
      </div>
      {task?.name === "output" && <OutputDialog comparison={comparison} runs={task.runs} onClose={close} />}
      {task?.name === "keep" && (
        <ConfirmDialog title={`Keep ${task.attempt.name}`} action="Keep" onConfirm={() => keep(task.attempt)} onClose={close}>
          <p>This ends the comparison and archives the other attempts. You continue in the session of this one.</p>
        </ConfirmDialog>
      )}
      {task?.name === "feedback" && (
        <ConfirmDialog title={`Send failures to ${task.attempt.name}`} action="Send" onConfirm={() => send(task.attempt)} onClose={close}>
          <p>It gets the failing tests and their output as its next prompt. After that turn, the attempts are compared again.</p>
        </ConfirmDialog>
      )}
    </div>
  );
}
