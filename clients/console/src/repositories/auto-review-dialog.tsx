import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Repository } from "#sdk";
import { lacksSandbox, unsandboxedText } from "../../../shared/sandbox-notes.ts";
import { hasPrices, useCurrentLimits } from "../gateway/agents.ts";
import { agentChoices, offeredAgents } from "../shell/features-in-use.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { updateRepository } from "./update-repository.ts";

interface AutoReviewDialogProps {
  readonly repository: Repository;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Turns the automatic reviews of a repository on or off, and sets their limits. */
export function AutoReviewDialog({ repository, onDone, onClose }: AutoReviewDialogProps): JSX.Element {
  const { name, autoReview, testCommand } = repository;
  const [agentType, setAgentType] = useState(autoReview?.agentType ?? "");
  useCurrentLimits();
  const choices = agentChoices(agentType);
  const exposed = offeredAgents(agentType).filter((agent) => agent.agentType === agentType && lacksSandbox(agent));
  const submit = async ({ rounds, cost = "" }: Readonly<Record<string, string>>) => {
    const settings = { agentType, maxRounds: Number(rounds), ...(cost.trim() !== "" && { maxCost: cost.trim() }) };
    const body = { autoReview: agentType === "" ? null : settings };
    await requested(() => updateRepository(repository, body), { maxCost: "The cost limit" });
    onDone();
  };
  return (
    <Dialog title={`Automatic reviews of ${name}`} isForm onClose={onClose}>
      <Form action="Save" onSubmit={submit}>
        <p class="soft">
          A second agent reviews a session whenever its work ends with new changes. It also reads new code in the repairs of landings.
        </p>
        <Choice label="Reviewer" value={agentType} choices={[["", "None"], ...choices]} onChange={setAgentType} />
        {agentType !== "" && (
          <>
            <Field
              label="Rounds of fixes"
              hint="How often reproduced findings go to the author without you. With 0, they wait for you."
              name="rounds"
              type="number"
              min={0}
              max={5}
              defaultValue={String(autoReview?.maxRounds ?? 0)}
            />
            {(hasPrices() || autoReview?.maxCost) && (
              <Field
                label="Cost limit in credits (optional)"
                hint="For all reviews and fixes of one piece of work."
                name="cost"
                inputMode="decimal"
                required={false}
                defaultValue={autoReview?.maxCost}
              />
            )}
            {testCommand === undefined && <p class="caution">Without a test command, findings stay unchecked. Add one under Set-up.</p>}
            {exposed.length > 0 && <p class="caution">{unsandboxedText(exposed, "unasked")}</p>}
          </>
        )}
      </Form>
    </Dialog>
  );
}
