import type { JSX } from "preact";
import type { Automation } from "#sdk";
import { runStartText } from "../../../shared/automation-runs.ts";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

interface RunNowButtonProps {
  readonly automation: Automation;
  readonly isSmall?: boolean;
  readonly onStarted: () => void;
}

/** Starts a run by hand. Only the creator of an automation can, because it acts for them. */
export function RunNowButton({ automation, isSmall = false, onStarted }: RunNowButtonProps): JSX.Element | null {
  const { run, isBusy, problem } = useAction();
  const { id: automationId, name, createdBy } = automation;
  if (!may("automation:write") || createdBy !== identity.value?.userId) return null;
  const start = async () => {
    const { body } = await requested(() => rest.automations.run({ automationId }));
    announce(`${name}: ${runStartText(body)}`);
    onStarted();
  };
  return (
    <>
      <Button
        variant={isSmall ? "normal" : "primary"}
        size={isSmall ? "small" : undefined}
        aria-label={`Run now: ${name}`}
        disabled={isBusy}
        onClick={() => run(start)}
      >
        Run now
      </Button>
      <Problem message={problem} />
    </>
  );
}
