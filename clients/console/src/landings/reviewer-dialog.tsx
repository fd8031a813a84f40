import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Landing } from "#sdk";
import { rightsText } from "../../../shared/review-terms.ts";
import { rest } from "../gateway/rest.ts";
import { agentChoices } from "../shell/features-in-use.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Form, Problem } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

/** Asks for the agent that reads the new code of a held landing. */
export function ReviewerDialog({ landing, onClose }: { landing: Landing; onClose: () => void }): JSX.Element {
  const { sessionId, id: landingId } = landing;
  const [chosen, setChosen] = useState(landing.reviewer);
  const { value: terms, problem } = useLoaded(
    async () => (await rest.reviews.estimate({ sessionId, takeCheckpoint: false, ...(chosen && { agentType: chosen }) })).body,
    [chosen],
  );
  const reviewer = chosen ?? terms?.agentType;
  return (
    <Dialog title="Let a reviewer read the new code" isForm onClose={onClose}>
      <Problem message={problem} />
      {reviewer !== undefined && (
        <Form action="Start the review" onSubmit={() => rest.landings.review({ sessionId, landingId, body: { reviewer } }).then(onClose)}>
          <Choice label="Reviewer" value={reviewer} choices={agentChoices(reviewer)} onChange={setChosen} />
          <p class="soft">
            The work lands if the reviewer finds nothing. It also reads further repairs of this landing.{" "}
            {terms?.agentType === reviewer && (
              <span class={terms.isSandboxed ? undefined : "caution"}>{rightsText(terms.permissions, terms.isSandboxed)}</span>
            )}
          </p>
        </Form>
      )}
    </Dialog>
  );
}
