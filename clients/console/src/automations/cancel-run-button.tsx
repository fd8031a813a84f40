import type { JSX } from "preact";
import { may } from "../gateway/client.ts";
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
