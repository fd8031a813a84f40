import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Repository } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { RegistrationDialog } from "../repositories/registration-dialog.tsx";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";

/** Explains that nothing is tested, and opens the repository's form for people who may add a test command. */
export function TestCommandHint({ repositoryId, onSaved }: { repositoryId: string | undefined; onSaved: () => void }): JSX.Element {
  const [edited, setEdited] = useState<Repository | null>(null);
  const { run, problem } = useAction();
  const done = () => {
    setEdited(null);
    onSaved();
  };
  return (
    <div class="comparison-note">
      <p>
        Without a test command, only changes and cost are compared.{" "}
        {repositoryId === undefined
          ? "Start the task in a repository that has one: see Settings, Repositories."
          : !may("integration:manage") && "An administrator can add one under Settings, Repositories."}
      </p>
      {repositoryId !== undefined && may("integration:manage") && (
        <Button size="small" onClick={() => run(async () => setEdited((await rest.repositories.read({ repositoryId })).body))}>
          Add a test command
        </Button>
      )}
      <Problem message={problem} />
      {edited !== null && <RegistrationDialog repository={edited} onDone={done} onClose={() => setEdited(null)} />}
    </div>
  );
}
