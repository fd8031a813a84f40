import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type Comparison, GatewayError, type TestRun } from "#sdk";
import { describeTestRun } from "#sdk/view";
import { TestResult } from "../content/test-result.tsx";
import { connection, may } from "../gateway/client.ts";
import { hasFailed, isActive, reloadComparisons } from "../gateway/open-comparisons.ts";
import { openSession } from "../gateway/open-session.ts";
import { rest } from "../gateway/rest.ts";
import { groups } from "../gateway/sessions.ts";
import { announce } from "../page/announce.ts";
import { useReloads } from "../page/reloading.ts";
import { route } from "../page/router.ts";
import { TestCommandHint } from "../repositories/test-command-hint.tsx";
import { WaitingCard } from "../requests/waiting-card.tsx";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import type { Loaded, Reloadable } from "../ui/use-loaded.ts";
import { ComparisonCard } from "./comparison-card.tsx";
import { runsOf, STATE_NAMES } from "./comparison-state.ts";
import { OutputDialog } from "./output-dialog.tsx";

/** Pause between two requests while something runs, in ms. */
const ACTIVE_REFRESH_MS = 1000;

const AttemptChanges = lazy(async () => (await import("./attempt-changes.tsx")).AttemptChanges);

/** A comparison: its results, or the files of two attempts. */
export function ComparisonPage(): JSX.Element | null {
  const { value } = route;
  if (value.page !== "comparison") return null;
  return <Page key={value.comparisonId} comparisonId={value.comparisonId} sides={"from" in value ? value : null} />;
}

function Page({ comparisonId, sides }: { comparisonId: string; sides: { from: string; to: string } | null }): JSX.Element {
  const { value: comparison, problem, reload } = useRefreshed(async () => (await rest.comparisons.read({ comparisonId })).body, isActive);
  // The origin has an event for each change of state, also for those that other people cause.
  useEffect(
    () =>
      comparison === null ? undefined : openSession(comparison.sessionId).view.subscribe((view) => view?.activeTurn === null && reload()),
    [comparison?.sessionId],
  );
  useEffect(() => {
    if (comparison === null) return;
    announce(hasFailed(comparison) ? "All attempts failed" : STATE_NAMES[comparison.state]);
    reloadComparisons();
  }, [comparison?.state]);
  return (
    <PageFrame
      title={comparison?.name ?? "Comparison"}
      subtitle={comparison && <Link to={{ page: "conversation", sessionId: comparison.sessionId }}>Original session</Link>}
      back={sides === null ? { page: "home" } : { page: "comparison", comparisonId }}
      isFilled={sides !== null}
    >
      <Failure message={problem} onRetry={reload} />
      {comparison === null ? (
        problem === null && <Skeleton />
      ) : sides === null ? (
        <Results comparison={comparison} onChange={reload} />
      ) : (
        <AttemptChanges comparison={comparison} from={sides.from} to={sides.to} />
      )}
    </PageFrame>
  );
}

function Results({ comparison, onChange }: { comparison: Comparison; onChange: () => void }): JSX.Element {
  const { id: comparisonId, attempts, state, testCommand, hint } = comparison;
  const { run, isBusy, problem } = useAction();
  const request = (action: "stop" | "retest") => run(() => rest.comparisons[action]({ comparisonId }).then(onChange));
  const next = isActive(comparison) ? "stop" : "retest";
  const waiting = groups.value.needsYou.filter(({ session }) => attempts.some(({ sessionId }) => sessionId === session.id));
  return (
    <div class="comparison">
      {waiting.length > 0 && (
        <section class="needs-you-cards">
          <header>
            <h2>Needs you</h2>
          </header>
          {waiting.map((entry) => (
            <WaitingCard key={entry.session.id} entry={entry} />
          ))}
        </section>
      )}
      <Problem message={problem} />
      <ComparisonCard comparison={comparison} isBrief={false} onChange={onChange}>
        {state !== "kept" && may("session:write") && (
          <Button size="small" aria-disabled={isBusy} onClick={() => isBusy || request(next)}>
            {next === "stop" ? "Stop all" : testCommand === undefined ? "Compare again" : "Test again"}
          </Button>
        )}
      </ComparisonCard>
      {testCommand === undefined && state !== "kept" && (
        <TestCommandHint repositoryId={comparison.repositoryId} onSaved={() => (next === "retest" ? request(next) : onChange())} />
      )}
      {testCommand !== undefined && hint !== undefined && <p class="comparison-note">{hint}</p>}
      {runsOf(comparison).length > 0 && <RunMatrix comparison={comparison} />}
      <details>
        <summary>Prompt</summary>
        <p class="comparison-prompt" dir="auto">
          {comparison.text}
        </p>
      </details>
    </div>
  );
}

/** The result of each combination of code and tests. */
function RunMatrix({ comparison }: { comparison: Comparison }): JSX.Element {
  const { task: opened, show, close } = useDialog<TestRun>();
  const { base, attempts } = comparison;
  const sides = [{ ...base, sessionId: "base", name: "Before the change" }, ...attempts];
  return (
    <section>
      <h2>All test runs</h2>
      <p class="soft">Each cell shows the code of its row with the tests of its column. Choose a result to read its output.</p>
      <div class="card comparison-scroller">
        <table class="comparison-table" aria-label="All test runs">
          <thead>
            <tr>
              <th scope="col">Code</th>
              <th scope="col">Existing tests</th>
              {attempts.map(({ sessionId, name }) => (
                <th key={sessionId} scope="col">
                  Tests of {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {sides.map(({ sessionId, name, tests }) => (
              <tr key={sessionId}>
                <th scope="row">{name}</th>
                {sides.map(({ sessionId: side }) => {
                  const run = tests.find(({ of }) => of === side);
                  return (
                    <td key={side}>{run === undefined ? "–" : <TestResult label={describeTestRun(run)} onOpen={() => show(run)} />}</td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {opened !== null && <OutputDialog comparison={comparison} runs={[opened]} onClose={close} />}
    </section>
  );
}

/** Keeps a value up to date while the page is visible. After a temporary failure it returns the last value with the problem. */
function useRefreshed<Value>(load: () => Promise<Value>, isActive: (value: Value) => boolean): Reloadable<Value> {
  const [state, setState] = useState<Loaded<Value>>({ value: null, problem: null });
  const [reloads, reload] = useReloads(state.problem !== null);
  const isConnected = connection.value === "open";
  useEffect(() => {
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const show = (next: Loaded<Value>) => {
      if (!isCurrent) return;
      setState(next);
      if (next.value !== null && isActive(next.value)) timer = setTimeout(reload, ACTIVE_REFRESH_MS);
    };
    if (isConnected && !document.hidden) {
      load().then(
        (value) => show({ value, problem: null }),
        (problem: Error) => show({ value: problem instanceof GatewayError && !problem.retryable ? null : state.value, problem }),
      );
    }
    document.addEventListener("visibilitychange", reload);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", reload);
    };
  }, [reloads, isConnected]);
  return { ...state, reload };
}
