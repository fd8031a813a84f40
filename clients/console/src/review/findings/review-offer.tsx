import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NewReview, ReviewEstimate, Session } from "#sdk";
import { SCALARS } from "../../../../../generated/gateway/scalars.ts";
import { estimateText, rightsText } from "../../../../shared/review-terms.ts";
import { SettingFields, settingsIn } from "../../composer/setting-fields.tsx";
import { agentTitle, useCurrentLimits } from "../../gateway/agents.ts";
import { connected } from "../../gateway/reconnection.ts";
import { rest } from "../../gateway/rest.ts";
import { TestCommandHint } from "../../repositories/test-command-hint.tsx";
import { agentChoices } from "../../shell/features-in-use.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, entriesOf } from "../../ui/fields.tsx";
import { Field, Form, Problem, useAction } from "../../ui/form.tsx";
import { Icon } from "../../ui/icon.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";

const PERMISSION_CHOICES = { ask: "Ask me", allow: "Allow it", reject: "Reject it" };

interface ReviewOfferProps {
  readonly session: Session;
  /** Text of the button. */
  readonly action: string;
  readonly onStart: (body: NewReview) => Promise<void>;
}

/** The estimate of a review, the button that starts it on those terms, and a dialog for other terms. */
export function ReviewOffer({ session, action, onStart }: ReviewOfferProps): JSX.Element {
  const [isChoosing, setChoosing] = useState(false);
  const [chosen, setChosen] = useState<Pick<NewReview, "agentType" | "permissions">>({});
  useCurrentLimits(isChoosing);
  const { run, isBusy, problem } = useAction();
  const {
    value: estimate,
    problem: obstacle,
    reload,
  } = useLoaded(async () => {
    await connected();
    return (
      await rest.reviews.estimate({
        sessionId: session.id,
        takeCheckpoint: false,
        ...(chosen.agentType && { agentType: chosen.agentType }),
      })
    ).body;
  }, [chosen.agentType, JSON.stringify(session.changes)]);
  const { agentType = session.agentType, permissions = "ask" } = { ...estimate, ...chosen };
  const isEstimated = estimate?.agentType === agentType;
  const terms = (
    <p class="soft">
      {isEstimated ? <Terms estimate={estimate} permissions={permissions} /> : (obstacle?.message ?? "Estimating a review …")}
    </p>
  );
  const submit = ({ note = "", ...fields }: Readonly<Record<string, string>>) => {
    const settings = settingsIn(fields);
    return onStart({ agentType, permissions, ...(settings && { settings }), ...(note.trim() !== "" && { text: note }) });
  };
  return (
    <div class="review-offer">
      <div class="review-row">
        {terms}
        <Button
          size="small"
          disabled={isBusy || !isEstimated || estimate.changes.files === 0}
          onClick={() => run(() => onStart({ agentType, permissions }))}
        >
          {action}
        </Button>
        <IconButton label="Review options" aria-haspopup="dialog" onClick={() => setChoosing(true)}>
          <Icon name="options" size={14} />
        </IconButton>
      </div>
      {isEstimated && estimate.testCommand === undefined && (
        <TestCommandHint
          class="review-row soft"
          effect="findings stay unchecked"
          repositoryId={session.source?.repositoryId}
          onSaved={reload}
        />
      )}
      <Problem message={problem} />
      {isChoosing && (
        <Dialog title="Review options" isForm onClose={() => setChoosing(false)}>
          <Form action="Start the review" onSubmit={submit}>
            <Choice
              label="Reviewer"
              value={agentType}
              choices={agentChoices(agentType)}
              onChange={(other) => setChosen({ ...chosen, agentType: other })}
            />
            <SettingFields key={agentType} agentType={agentType} values={undefined} />
            <Choice
              label="When it asks for a permission"
              value={permissions}
              choices={entriesOf(PERMISSION_CHOICES)}
              onChange={(other) => setChosen({ ...chosen, permissions: other })}
            />
            <Field
              label="What to look at (optional)"
              name="note"
              required={false}
              maxLength={SCALARS.ReviewNote.maxLength}
              autocomplete="off"
            />
            {terms}
          </Form>
        </Dialog>
      )}
    </div>
  );
}

function Terms({ estimate, permissions }: { estimate: ReviewEstimate; permissions: keyof typeof PERMISSION_CHOICES }): JSX.Element {
  const { agentType, isSandboxed } = estimate;
  if (estimate.changes.files === 0) return <>The agent has made no changes to review.</>;
  return (
    <>
      {estimateText(agentTitle(agentType), estimate)}{" "}
      <span class={isSandboxed ? undefined : "caution"}>{rightsText(permissions, isSandboxed)}</span>
    </>
  );
}
