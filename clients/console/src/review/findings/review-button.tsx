import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NewReview, ReviewEstimate, Session } from "#sdk";
import { SCALARS } from "../../../../../generated/gateway/scalars.ts";
import { estimateText, rightsText } from "../../../../shared/review-terms.ts";
import { SettingFields, settingsIn } from "../../composer/setting-fields.tsx";
import { agentTitle, useCurrentLimits } from "../../gateway/agents.ts";
import { connected } from "../../gateway/reconnection.ts";
import { rest } from "../../gateway/rest.ts";
import { open } from "../../page/router.ts";
import type { Route } from "../../page/routes.ts";
import { TestCommandHint } from "../../repositories/test-command-hint.tsx";
import { agentChoices } from "../../shell/features-in-use.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, entriesOf, FieldRow } from "../../ui/fields.tsx";
import { Field, Form } from "../../ui/form.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";

const PERMISSION_CHOICES = { ask: "Ask me", allow: "Allow it", reject: "Reject it" };

/** Returns the route to the review above the changes of a session. Pure. */
export function findingsRoute(sessionId: string): Route {
  return { page: "changes", sessionId, query: "?review" };
}

interface ReviewButtonProps {
  readonly session: Session;
  readonly onStarted: () => void;
}

/** The button that opens the dialog for a new review. */
export function ReviewButton(properties: ReviewButtonProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button size="small" aria-haspopup="dialog" title="Lets another agent review the changes" onClick={() => setOpen(true)}>
        Review
      </Button>
      {isOpen && <ReviewDialog {...properties} onClose={() => setOpen(false)} />}
    </>
  );
}

/** The choices for a review, and its estimate. */
function ReviewDialog({ session, onStarted, onClose }: ReviewButtonProps & { onClose: () => void }): JSX.Element {
  const [chosen, setChosen] = useState<Pick<NewReview, "agentType" | "permissions">>({});
  useCurrentLimits();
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
  const submit = async ({ note = "", ...fields }: Readonly<Record<string, string>>) => {
    const settings = settingsIn(fields);
    const body = { agentType, permissions, ...(settings && { settings }), ...(note.trim() !== "" && { text: note }) };
    await rest.reviews.create({ sessionId: session.id, body });
    onClose();
    onStarted();
    open(findingsRoute(session.id));
  };
  return (
    <Dialog title="Review by another agent" class="large" isForm onClose={onClose}>
      {isEstimated && estimate.testCommand === undefined && (
        <TestCommandHint effect="findings stay unchecked" repositoryId={session.source?.repositoryId} onSaved={reload} />
      )}
      {(estimate ?? obstacle) === null ? (
        terms
      ) : (
        <Form action="Start the review" onSubmit={submit}>
          <FieldRow>
            <Choice
              label="Reviewer"
              value={agentType}
              choices={agentChoices(agentType)}
              onChange={(other) => setChosen({ ...chosen, agentType: other })}
            />
            <Choice
              label="When it asks for a permission"
              value={permissions}
              choices={entriesOf(PERMISSION_CHOICES)}
              onChange={(other) => setChosen({ ...chosen, permissions: other })}
            />
          </FieldRow>
          <FieldRow>
            <SettingFields key={agentType} agentType={agentType} values={undefined} hasNote={permissions !== "allow"} />
          </FieldRow>
          <Field
            label="What to look at (optional)"
            name="note"
            required={false}
            maxLength={SCALARS.ReviewNote.maxLength}
            autocomplete="off"
          />
          {terms}
        </Form>
      )}
    </Dialog>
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
