import type { JSX } from "preact";
import type { Attempt, Comparison, TestRun } from "#sdk";
import { describeTestChanges, describeTestRun, describeVerdict } from "#sdk/view";
import { usageCost } from "../../../shared/cost-text.ts";
import { summaryOfOthers } from "../composer/main-settings.ts";
import { offers } from "../composer/task-choices.ts";
import { Counts } from "../content/counts.tsx";
import { TestResult } from "../content/test-result.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { isActive } from "../gateway/open-comparisons.ts";
import { counted, duration } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { entriesOf } from "../ui/fields.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { attemptName, isUnfinished, testsName } from "./comparison-state.ts";

/** Titles of the columns with test results. */
export const TEST_COLUMNS = { existingTests: "Existing tests", ownTests: "Own tests", othersTests: "Others' tests" };

const ATTEMPT_STATES = {
  starting: "Starting",
  running: "Working",
  waiting: "Waits for your answer",
  completed: "Done",
  failed: "Failed",
  stopped: "Stopped",
};

/** Number of tests and files that are named. The link opens all of them. */
const MAX_CHANGED_TEST_NAMES = 5;

/** A dialog that a row opens. */
export type AttemptTask =
  { readonly name: "output"; readonly runs: readonly TestRun[] } | { readonly name: "keep" | "feedback"; readonly attempt: Attempt };

interface AttemptRowsProps {
  readonly comparison: Comparison;
  readonly attempt: Attempt;
  /** Number of columns after the name. */
  readonly width: number;
  readonly onTask: (task: AttemptTask) => void;
}

/** The results of an attempt, and below them its findings in words. */
export function AttemptRows(properties: AttemptRowsProps): JSX.Element {
  const { comparison, attempt, onTask } = properties;
  const { sessionId, name, state, changes, durationMs } = attempt;
  return (
    <tbody class={state === "waiting" ? "is-waiting" : undefined}>
      <tr>
        <th scope="rowgroup" rowSpan={2}>
          <Link to={{ page: "conversation", sessionId }}>{name}</Link>
          <p class="soft">{settingsText(attempt)}</p>
        </th>
        {comparison.testCommand !== undefined && <VerdictCells {...properties} />}
        <td data-label="Changes">
          {changes === undefined ? (
            "–"
          ) : (
            <Link
              to={{ page: "comparison", comparisonId: comparison.id, from: "base", to: sessionId }}
              class="test-result"
              title={counted(changes.files, "file")}
            >
              {changes.additions + changes.deletions === 0 ? (
                counted(changes.files, "file")
              ) : (
                <Counts added={changes.additions} removed={changes.deletions} />
              )}
            </Link>
          )}
        </td>
        <td data-label="Time" class="time">
          {durationMs === undefined ? "–" : duration(durationMs)}
        </td>
        <td data-label="Cost">{(attempt.usage && usageCost(attempt.usage)) || "–"}</td>
        <td class="attempt-action">
          {comparison.keptSessionId === sessionId && <strong class="good">Kept</strong>}
          {comparison.state !== "kept" &&
            (state === "completed" || state === "stopped" || changes !== undefined) &&
            may("session:archive") && (
              <Button size="small" aria-label={`Keep ${name}`} onClick={() => onTask({ name: "keep", attempt })}>
                Keep
              </Button>
            )}
        </td>
      </tr>
      <tr class="attempt-findings">
        <Findings {...properties} />
      </tr>
    </tbody>
  );
}

/** Lists the model, options and mode, which distinguish the attempts of one agent. */
function settingsText({ agentType, settings }: Attempt): string {
  const offer = offers.all.value.get(agentType);
  const mode = offer?.modes?.available.find(({ modeId }) => modeId === settings?.modeId)?.name ?? settings?.modeId;
  return [summaryOfOthers(settings, offer, []), mode].filter(Boolean).join(", ");
}

function VerdictCells({ comparison, attempt, onTask }: AttemptRowsProps): JSX.Element {
  const { sessionId, tests, verdict } = attempt;
  const withAndWithoutChange = (side: string) => [...tests, ...comparison.base.tests].filter(({ of }) => of === side);
  const evidence = {
    existingTests: withAndWithoutChange("base"),
    ownTests: withAndWithoutChange(sessionId),
    othersTests: tests.filter(({ of }) => of !== "base" && of !== sessionId),
  };
  const labels = verdict && describeVerdict(verdict);
  return (
    <>
      {entriesOf(TEST_COLUMNS).map(([column, title]) => {
        const runs = evidence[column];
        const aborted = runs.find(({ status }) => status === "timed_out" || status === "error");
        const result = aborted && labels?.[column].tone === "neutral" ? describeTestRun(aborted) : labels?.[column];
        // The others' tests count only once they have passed with their own code.
        const label =
          (runs.some(isUnfinished) && tests.length > 0) || (labels && column === "othersTests" && isActive(comparison))
            ? ({ text: "Testing", tone: "neutral" } as const)
            : result;
        return (
          <td key={column} data-label={title}>
            {label === undefined ? (
              "–"
            ) : (
              <TestResult label={label} onOpen={runs.length === 0 ? undefined : () => onTask({ name: "output", runs })} />
            )}
          </td>
        );
      })}
    </>
  );
}

function Findings({ comparison, attempt, width, onTask }: AttemptRowsProps): JSX.Element {
  const { sessionId, name, state, error } = attempt;
  const failures = attempt.tests.filter(({ of }) => attempt.provenFailures?.includes(of));
  return (
    <td colSpan={width}>
      {state === "waiting" && (
        <Link to={{ page: "conversation", sessionId }} class="test-result caution">
          <Icon name="permission" size={14} />
          <strong>{ATTEMPT_STATES.waiting}</strong>
        </Link>
      )}
      {state !== "waiting" && state !== "completed" && (
        <p class={state === "failed" ? "bad" : "soft"}>{[ATTEMPT_STATES[state], error].filter(Boolean).join(": ")}</p>
      )}
      <ChangedTests comparisonId={comparison.id} attempt={attempt} />
      {failures.length > 0 && (
        <p class="attempt-failures">
          <TestResult
            label={{
              text: `Fails ${new Intl.ListFormat("en").format(failures.map(({ of }) => testsName(attemptName(comparison, of))))}`,
              tone: "bad",
            }}
            onOpen={() => onTask({ name: "output", runs: failures })}
          />
          {comparison.state === "ready" && may("session:write") && (
            <Button size="small" onClick={() => onTask({ name: "feedback", attempt })}>
              Send failures to {name}
            </Button>
          )}
        </p>
      )}
    </td>
  );
}

/** The existing tests that an attempt has deleted, skipped or changed. */
function ChangedTests({ comparisonId, attempt }: { comparisonId: string; attempt: Attempt }): JSX.Element | null {
  const changes = (attempt.testChanges ?? []).filter((change) => describeTestChanges([change]).tone !== "neutral");
  if (changes.length === 0) return null;
  const { text: summary, tone } = describeTestChanges(changes);
  const names = changes.flatMap(({ path, removedTests, skippedTests }) => {
    const tests = [...removedTests, ...skippedTests];
    return tests.length === 0 ? [path] : tests.map((name) => `“${name}”`);
  });
  return (
    <Link
      to={{ page: "comparison", comparisonId, from: "base", to: attempt.sessionId }}
      class={`test-result ${tone === "bad" ? "bad" : "caution"}`}
    >
      <Icon name="alert" size={14} />
      <span>
        <strong>{summary}:</strong> {visibleText(names.slice(0, MAX_CHANGED_TEST_NAMES).join(", "))}{" "}
        {names.length > MAX_CHANGED_TEST_NAMES && `and ${names.length - MAX_CHANGED_TEST_NAMES} more`}
      </span>
    </Link>
  );
}
