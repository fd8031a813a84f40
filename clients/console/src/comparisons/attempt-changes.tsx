import { Button } from "../ui/button.tsx";
import "../styles/changes.css";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Comparison } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { open } from "../page/router.ts";
import { ChangedFileCard } from "../review/diff/changed-file.tsx";
import { Failure } from "../ui/failure.tsx";
import { Choice } from "../ui/fields.tsx";
import { Skeleton } from "../ui/status.tsx";
import { PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";

interface AttemptChangesProps {
  readonly comparison: Comparison;
  /** `base` or the session ID of an attempt, like `to`. */
  readonly from: string;
  readonly to: string;
}

/** The files of two attempts side by side. */
export function AttemptChanges({ comparison, from, to }: AttemptChangesProps): JSX.Element {
  const { id: comparisonId, attempts, round } = comparison;
  const sides = [["base", "Before the change"] as const, ...attempts.map(({ sessionId, name }) => [sessionId, name] as const)];
  const show = (side: { from: string } | { to: string }) => open({ page: "comparison", comparisonId, from, to, ...side }, true);
  const states = attempts.filter(({ sessionId }) => sessionId === from || sessionId === to).map(({ state }) => state);
  return (
    <div class="changes attempt-changes">
      <header>
        <h2 class="unseen">Compare changes</h2>
        <Choice label="From (−)" value={from} choices={sides} onChange={(from) => show({ from })} />
        <Choice label="To (+)" value={to} choices={sides} onChange={(to) => show({ to })} />
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
      <div class="pane-scroller" tabIndex={0}>
        <Files key={[from, to, round, states].join()} comparison={comparison} from={from} to={to} />
      </div>
    </div>
  );
}

function Files({ comparison: { id: comparisonId }, from, to }: AttemptChangesProps): JSX.Element {
  const [shown, setShown] = useState(PAGE);
  const {
    value: files,
    problem,
    reload,
  } = useLoaded(() => Array.fromAsync(rest.comparisons.changes({ comparisonId, from, to, limit: PAGE })), []);
  if (problem !== null) return <Failure message={problem} onRetry={reload} />;
  if (files === null) return <Skeleton />;
  return (
    <>
      {files.length === 0 && <p class="soft padded">Their files are the same.</p>}
      {/* Comments and "Viewed" are stored by session. Those of the attempts do not apply here. */}
      {files.slice(0, shown).map((file) => (
        <ChangedFileCard
          key={file.path}
          sessionId={comparisonId}
          comparisonId={comparisonId}
          file={file}
          from={from}
          to={to}
          mayChange={false}
        />
      ))}
      {files.length > shown && (
        <p class="more-changes">
          <Button onClick={() => setShown(shown + PAGE)}>Show more files</Button>
        </p>
      )}
    </>
  );
}
