import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Comparison } from "#sdk";
import { may } from "../gateway/client.ts";
import { hasFailed, isActive, reloadComparisons } from "../gateway/open-comparisons.ts";
import { openSession } from "../gateway/open-session.ts";
import { rest } from "../gateway/rest.ts";
import { groups } from "../gateway/sessions.ts";
import { announce } from "../page/announce.ts";
import { route } from "../page/router.ts";
import { WaitingCard } from "../requests/waiting-card.tsx";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { lazy } from "../ui/later.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { ComparisonCard } from "./comparison-card.tsx";
import { runsOf, STATE_NAMES } from "./comparison-state.ts";
import { RunMatrix } from "./run-matrix.tsx";
import { TestCommandHint } from "./test-command-hint.tsx";
import { useRefreshed } from "./use-refreshed.ts";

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
      {problem !== null && <Failure message={problem.message} onRetry={reload} />}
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
