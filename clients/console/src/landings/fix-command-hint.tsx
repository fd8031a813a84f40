import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { FIX_COMMAND_ADVICE } from "../../../shared/landing.ts";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

/** Proposes a fix command at a hold that one could have spared. */
export function FixCommandHint({ repositoryId }: { repositoryId: string }): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const [isSaved, setSaved] = useState(false);
  const mayAccept = may("integration:manage");
  const { value: fixCommand } = useLoaded(
    async () => (mayAccept ? (await rest.repositorySetups.propose({ repositoryId })).body.settings.fixCommand : undefined),
    [repositoryId, mayAccept],
  );
  const accept = async (command: string) => {
    await rest.repositories.update({ repositoryId, body: { fixCommand: command } });
    setSaved(true);
  };
  if (isSaved) return <p class="landing-hint">The fix command is saved. This landing uses it after your approval.</p>;
  return (
    <div class="landing-hint">
      <p>
        {FIX_COMMAND_ADVICE}{" "}
        {fixCommand ? (
          <code>{visibleText(fixCommand)}</code>
        ) : (
          `${mayAccept ? "Add" : "An administrator can add"} one under Settings, Repositories.`
        )}
      </p>
      {fixCommand && (
        <Button size="small" disabled={isBusy} onClick={() => run(() => accept(fixCommand))}>
          Use this fix command
        </Button>
      )}
      <Problem message={problem} />
    </div>
  );
}
