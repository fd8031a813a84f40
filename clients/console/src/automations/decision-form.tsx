import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { RecordedStep } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { clockTime } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

/** Lets a person decide whether a run continues. */
export function DecisionForm({ runId, step, onDecided }: { runId: string; step: RecordedStep; onDecided: () => void }): JSX.Element {
  const id = useId();
  const [comment, setComment] = useState("");
  const { run, isBusy, problem } = useAction();
  if (!may("automation:write")) return <p class="soft">You may not decide this.</p>;
  const decide = (approved: boolean) =>
    run(async () => {
      await requested(() => rest.automationRunSteps.decide({ runId, step: step.name, body: { approved, comment } }));
      announce(approved ? "Approved. The run continues." : "Rejected.");
      onDecided();
    });
  return (
    <form
      class="decision"
      onSubmit={(event) => {
        event.preventDefault();
        decide(true);
      }}
    >
      <div class="field">
        <label for={id}>Comment for the next steps (optional)</label>
        <textarea
          id={id}
          class="input"
          dir="auto"
          rows={2}
          maxLength={10_000}
          value={comment}
          onInput={({ currentTarget }) => setComment(currentTarget.value)}
        />
      </div>
      <Problem message={problem} />
      <div class="options">
        <Button type="submit" variant="primary" disabled={isBusy}>
          Approve
        </Button>
        <Button disabled={isBusy} onClick={() => decide(false)}>
          Reject
        </Button>
        {step.decideUntil !== undefined && <span class="soft">Until {clockTime(Date.parse(step.decideUntil))}</span>}
      </div>
    </form>
  );
}
