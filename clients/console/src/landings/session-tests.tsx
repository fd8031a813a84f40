import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { GatewayError, Session } from "#sdk";
import { describeTestRun, type SessionView } from "#sdk/view";
import { TestOutput, TestResult } from "../content/test-result.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { mayChange } from "../gateway/may-change.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

/** The button that runs the tests of a session, and their latest result. @param checkpoint that of the shown changes */
export function SessionTests({ session, view, checkpoint }: { session: Session; view: SessionView; checkpoint: string }): JSX.Element {
  const { id: sessionId } = session;
  const action = useAction();
  const [showsOutput, setShowsOutput] = useState(false);
  const { value, problem } = useLoaded(async () => {
    if (view.tests === undefined && view.firstSeq <= 1) return null;
    return rest.sessionTests
      .read({ sessionId })
      .catch((error: GatewayError) => (error.code === "NOT_FOUND" ? null : Promise.reject(error)));
  }, [view.tests?.seq, checkpoint]);
  const run = value?.body;
  const result = run && describeTestRun(run);
  const label = result && run.isOutdated ? ({ text: `${result.text} (outdated)`, tone: "neutral" } as const) : result;
  return (
    <div class="session-tests" aria-live="polite">
      {mayChange(session) && (
        <Button size="small" onClick={() => action.run(() => rest.sessionTests.run({ sessionId }))}>
          Run tests
        </Button>
      )}
      {label && <TestResult label={label} onOpen={run?.status === "running" ? undefined : () => setShowsOutput(true)} />}
      <Problem message={action.problem ?? problem ?? run?.message ?? null} />
      {showsOutput && run && (
        <Dialog title="Test output" class="large review-dialog" onClose={() => setShowsOutput(false)}>
          <code>{visibleText(run.command)}</code>
          {run.outputTruncated && <p class="soft">The command wrote more than was stored.</p>}
          {run.output === "" ? <p class="soft">No output.</p> : <TestOutput output={run.output} />}
        </Dialog>
      )}
    </div>
  );
}
