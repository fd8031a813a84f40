import type { JSX } from "preact";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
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
      <button type="button" class="button small" disabled={isBusy} onClick={() => run(cancel)}>
        Cancel run
      </button>
      <Problem message={problem} />
    </>
  );
}
