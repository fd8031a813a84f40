import { signal } from "@preact/signals";
import type { JSX } from "preact";
import type { Repository } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { SetupDialog } from "./setup-card.tsx";

/** Counts the set-ups that were saved from a hint, so that other parts of the page load the command. */
export const savedSetups = signal(0);

interface TestCommandHintProps {
  readonly repositoryId: string | undefined;
  /** Consequence of the missing command, as the end of a sentence. */
  readonly effect?: string;
  readonly onSaved?: () => void;
}

/** Explains that nothing is tested, and opens the repository's form for people who may add a test command. */
export function TestCommandHint({ repositoryId, effect, onSaved }: TestCommandHintProps): JSX.Element {
  const {
    task: edited,
    show,
    close,
    done,
  } = useDialog<Repository>(() => {
    savedSetups.value++;
    onSaved?.();
  });
  const { run, problem } = useAction();
  return (
    <div class="comparison-note">
      <p>
        Without a test command, {effect ?? "only changes and cost are compared"}.{" "}
        {repositoryId === undefined
          ? "Start the task in a repository that has one: see Settings, Repositories."
          : !may("integration:manage") && "An administrator can add one under Settings, Repositories."}
      </p>
      {repositoryId !== undefined && may("integration:manage") && (
        <Button size="small" onClick={() => run(async () => show((await rest.repositories.read({ repositoryId })).body))}>
          Add a test command
        </Button>
      )}
      <Problem message={problem} />
      {edited !== null && <SetupDialog repository={edited} onDone={done} onClose={close} />}
    </div>
  );
}
