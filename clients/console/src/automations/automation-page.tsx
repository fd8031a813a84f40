import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Automation } from "#sdk";
import { policyText } from "../../../shared/retention.ts";
import { agentChoicesOf } from "../../../shared/sandbox-notes.ts";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { CopyButton } from "../content/code-block.tsx";
import { identity, may } from "../gateway/client.ts";
import { nameInSentence } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { useReloads } from "../page/reloading.ts";
import { open, route } from "../page/router.ts";
import { PageFrame } from "../shell/page-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { requested } from "../ui/requested.ts";
import { Skeleton } from "../ui/status.tsx";
import { useProjects } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { PlannedTimes } from "./planned-times.tsx";
import { RunHistory } from "./run-history.tsx";
import { RunNowButton } from "./run-now-button.tsx";
import { triggerWords } from "./trigger-words.ts";
import { useRunChanges } from "./use-run-changes.ts";

/** An automation with its next runs and its history. */
export function AutomationPage(): JSX.Element {
  const { value: page } = route;
  const automationId = page.page === "automation" ? page.automationId : "";
  const [changes, reload] = useReloads();
  const { value: automation, problem } = useLoaded(
    async () => (await rest.automations.read({ automationId })).body,
    [automationId, changes],
  );
  useRunChanges(reload);
  if (automation !== null && automation.id === automationId)
    return <Details automation={automation} changes={changes} onChanged={reload} />;
  return (
    <PageFrame title="" back={{ page: "automations" }}>
      {problem === null ? <Skeleton lines={8} /> : <Failure message={problem} onRetry={reload} />}
    </PageFrame>
  );
}

interface DetailsProps {
  readonly automation: Automation;
  /** Number of times that the automation was loaded. */
  readonly changes: number;
  readonly onChanged: () => void;
}

function Details({ automation, changes, onChanged }: DetailsProps): JSX.Element {
  const { id: automationId, name, triggers, state, problem: reason, createdBy, webhookUrl } = automation;
  const isPaused = state === "paused";
  const project = useProjects().value?.find(({ id }) => id === automation.projectId);
  return (
    <PageFrame
      title={name}
      back={{ page: "automations" }}
      subtitle={
        <>
          <span class="soft cut">{triggers.length === 0 ? "Runs on request" : triggers.map(triggerWords).join(" · ")}</span>
          {isPaused && <strong>Paused</strong>}
        </>
      }
      actions={<Actions automation={automation} onChanged={onChanged} />}
    >
      {reason !== undefined && <p class="banner bad">{reason}</p>}
      {createdBy !== identity.value?.userId && <p class="soft">Acts for {nameInSentence(createdBy)}</p>}
      {automation.review !== undefined && <p class="soft">Each run reviews the pull request of its webhook, and tests the findings.</p>}
      {automation.retention !== undefined && <p class="soft">{policyText(automation.retention)}</p>}
      <SandboxNote choices={agentChoicesOf(automation, project)} approves={automation.policy?.permissions === "allow"} />
      {webhookUrl !== undefined && <WebhookAddress automationId={automationId} url={webhookUrl} onChanged={onChanged} />}
      {!isPaused && triggers.some(({ type }) => type === "schedule" || type === "interval") && <NextRuns automation={automation} />}
      <RunHistory automationId={automationId} createdBy={createdBy} isWorkflow={automation.steps !== undefined} changes={changes} />
    </PageFrame>
  );
}

function Actions({ automation, onChanged }: { automation: Automation; onChanged: () => void }): JSX.Element {
  const { id: automationId, name, state, createdBy } = automation;
  const { run, isBusy, problem } = useAction();
  const [isDeleting, setDeleting] = useState(false);
  const isOwn = createdBy === identity.value?.userId;
  const mayEnd = may("automation:write") && (isOwn || may("automation:manage"));
  const set = (action: "pause" | "resume") =>
    run(async () => {
      await requested(() => rest.automations[action]({ automationId }));
      onChanged();
    });
  return (
    <>
      <RunNowButton automation={automation} onStarted={onChanged} />
      {mayEnd && (
        <Menu label="More actions" icon="more">
          {isOwn && <MenuItem onClick={() => open({ page: "automationEdit", automationId })}>Edit</MenuItem>}
          {(state === "active" || isOwn) && (
            <MenuItem disabled={isBusy} onClick={() => set(state === "active" ? "pause" : "resume")}>
              {state === "active" ? "Pause" : "Resume"}
            </MenuItem>
          )}
          <MenuItem isDangerous onClick={() => setDeleting(true)}>
            Delete
          </MenuItem>
        </Menu>
      )}
      <Problem message={problem} />
      {isDeleting && (
        <ConfirmDialog
          title={`Delete “${name}”?`}
          action="Delete"
          isDangerous
          onConfirm={async () => {
            await requested(() => rest.automations.delete({ automationId }));
            open({ page: "automations" }, true);
          }}
          onClose={() => setDeleting(false)}
        >
          <p>Runs that have not ended are stopped, and the history is deleted. Sessions stay.</p>
        </ConfirmDialog>
      )}
    </>
  );
}

function NextRuns({ automation: { id: automationId, nextRunAt } }: { automation: Automation }): JSX.Element {
  const { value, problem } = useLoaded(async () => (await rest.automations.next({ automationId })).body.items, [automationId, nextRunAt]);
  return (
    <section>
      <h2>Next runs</h2>
      <div class="card padded">
        {problem !== null && <p class="bad">{problem.message}</p>}
        {value === null && problem === null && <Skeleton lines={2} />}
        {value !== null && (value.length === 0 ? <p class="soft">No run is planned.</p> : <PlannedTimes times={value} />)}
      </div>
    </section>
  );
}

interface WebhookAddressProps {
  readonly automationId: string;
  readonly url: string;
  readonly onChanged: () => void;
}

/** The address that a service has to call. */
function WebhookAddress({ automationId, url, onChanged }: WebhookAddressProps): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const replace = async () => {
    await requested(() => rest.automations.rotateUrl({ automationId }));
    onChanged();
  };
  return (
    <section>
      <h2>Address for the service</h2>
      <p class="soft">Enter it at the service that should start the automation. It contains a secret.</p>
      <div class="webhook-address">
        <input
          class="input mono"
          aria-label="Address for the service"
          readOnly
          value={url}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
        <CopyButton content={url} label="Copy" variant="normal" />
        <Button disabled={isBusy} onClick={() => run(replace)}>
          Replace the address
        </Button>
      </div>
      <Problem message={problem} />
    </section>
  );
}
