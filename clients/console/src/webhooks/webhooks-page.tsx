import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Webhook, WebhookWithSecret } from "#sdk";
import { OneTimeText } from "../content/one-time-text.tsx";
import { identity } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Dialog } from "../ui/dialog.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { all, PAGE, useListed } from "../ui/use-lists.ts";
import { DeleteWebhookDialog, RotateSecretDialog, WebhookDialog } from "./webhook-dialogs.tsx";
import { WebhookRow } from "./webhook-row.tsx";

/** What the person does with a webhook. Without one, they add it. */
type Task = { readonly name: "edit"; readonly webhook?: Webhook } | { readonly name: "rotate" | "delete"; readonly webhook: Webhook };

/** Endpoints that receive entries of the journal, with what was sent to them. */
export function WebhooksPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && <Webhooks />}</SettingsFrame>;
}

function Webhooks(): JSX.Element {
  const webhooks = useListed(() => all(rest.webhooks.list({ limit: PAGE })));
  const [task, setTask] = useState<Task | null>(null);
  const [created, setCreated] = useState<WebhookWithSecret | null>(null);
  const close = () => setTask(null);
  const done = (withSecret?: WebhookWithSecret) => {
    close();
    if (withSecret !== undefined) setCreated(withSecret);
    webhooks.reload();
  };
  return (
    <>
      <ListSection
        title="Webhooks"
        description="Other systems learn what happens here: the gateway sends a request to their URL."
        list={webhooks}
        empty="There are no webhooks yet."
        searchLabel="Find a webhook"
        matches={({ url, description = "" }, search) => containsWords(`${url} ${description}`, search)}
        action={
          <Button variant="primary" onClick={() => setTask({ name: "edit" })}>
            Add a webhook
          </Button>
        }
      >
        {(webhook) => (
          <WebhookRow
            key={webhook.id}
            webhook={webhook}
            onChanged={webhooks.reload}
            onEdit={() => setTask({ name: "edit", webhook })}
            onRotate={() => setTask({ name: "rotate", webhook })}
            onDelete={() => setTask({ name: "delete", webhook })}
          />
        )}
      </ListSection>
      {task?.name === "edit" && <WebhookDialog webhook={task.webhook} onDone={done} onClose={close} />}
      {task?.name === "rotate" && <RotateSecretDialog webhook={task.webhook} onDone={done} onClose={close} />}
      {task?.name === "delete" && <DeleteWebhookDialog webhook={task.webhook} onDone={done} onClose={close} />}
      {created !== null && (
        <Dialog title="Signing secret" isForm onClose={() => setCreated(null)}>
          <p>The receiver verifies requests with this secret.</p>
          <OneTimeText label="Signing secret" content={created.secret} copy="Copy the secret" />
          <div class="dialog-actions">
            <Button onClick={() => setCreated(null)}>Done</Button>
          </div>
        </Dialog>
      )}
    </>
  );
}
