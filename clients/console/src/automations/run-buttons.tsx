import type { JSX } from "preact";
import type { RecordedRun } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

/** Stops a run that has not ended. */
export function CancelRunButton({ runId, onChanged }: { runId: string; onChanged: () => void }): JSX.Element | null {
  const { run, isBusy, problem } = useAction();
  if (!may("automation:write")) return null;
  const cancel = async () => {
    await requested(() => rest.automationRuns.cancel({ runId }));
    onChanged();
  };
  return (
    <>
      <Button size="small" disabled={isBusy} onClick={() => run(cancel)}>
        Cancel run
      </Button>
      <Problem message={problem} />
    </>
  );
}

interface RetryRunButtonProps {
  readonly run: RecordedRun;
  /** Creator of the automation. */
  readonly createdBy: string;
  readonly onRepeated: (runId: string) => void;
}

/** Repeats a run that has not succeeded. Only the creator of the automation can. */
export function RetryRunButton({ run: { id: runId, retryable }, createdBy, onRepeated }: RetryRunButtonProps): JSX.Element | null {
  const { run, isBusy, problem } = useAction();
  if (retryable !== true || !may("automation:write") || createdBy !== identity.value?.userId) return null;
  const retry = async () => onRepeated((await requested(() => rest.automationRuns.retry({ runId }))).body.id);
  return (
    <>
      <Button size="small" disabled={isBusy} onClick={() => run(retry)}>
        Run again
      </Button>
      <Problem message={problem} />
    </>
  );
}
