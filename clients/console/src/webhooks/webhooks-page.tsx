import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Webhook, WebhookWithSecret } from "#sdk";
import { OneTimeDialog, OneTimeText } from "../content/one-time-text.tsx";
import { identity } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { PAGE, useListed } from "../ui/use-lists.ts";
import { DeleteWebhookDialog, RotateSecretDialog, WebhookDialog } from "./webhook-dialogs.tsx";
import { WebhookRow } from "./webhook-row.tsx";

/** What the person does with a webhook. Without one, they add it. */
type Task = { readonly name: "edit"; readonly webhook?: Webhook } | { readonly name: "rotate" | "delete"; readonly webhook: Webhook };

/** Endpoints that receive entries of the journal, with what was sent to them. */
export function WebhooksPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && <Webhooks />}</SettingsFrame>;
}

function Webhooks(): JSX.Element {
  const webhooks = useListed(() => Array.fromAsync(rest.webhooks.list({ limit: PAGE })));
  const { task, show, close, done } = useDialog<Task>(webhooks.reload);
  const [created, setCreated] = useState<WebhookWithSecret | null>(null);
  const saved = (withSecret?: WebhookWithSecret) => {
    if (withSecret !== undefined) setCreated(withSecret);
    done();
  };
  return (
    <>
      <ListSection
        title="Webhooks"
        description="A webhook sends a request to another system when something happens in this tenant."
        list={webhooks}
        empty="There are no webhooks yet."
        searchLabel="Find a webhook"
        matches={({ url, description = "" }, search) => containsWords(`${url} ${description}`, search)}
        action={
          <Button variant="primary" onClick={() => show({ name: "edit" })}>
            Add a webhook
          </Button>
        }
      >
        {(webhook) => (
          <WebhookRow
            key={webhook.id}
            webhook={webhook}
            onChanged={webhooks.reload}
            onEdit={() => show({ name: "edit", webhook })}
            onRotate={() => show({ name: "rotate", webhook })}
            onDelete={() => show({ name: "delete", webhook })}
          />
        )}
      </ListSection>
      {task?.name === "edit" && <WebhookDialog webhook={task.webhook} onDone={saved} onClose={close} />}
      {task?.name === "rotate" && <RotateSecretDialog webhook={task.webhook} onDone={saved} onClose={close} />}
      {task?.name === "delete" && <DeleteWebhookDialog webhook={task.webhook} onDone={saved} onClose={close} />}
      {created !== null && (
        <OneTimeDialog title="Signing secret" onClose={() => setCreated(null)}>
          <p>The receiver verifies requests with this secret.</p>
          <OneTimeText label="Signing secret" content={created.secret} copy="Copy the secret" />
        </OneTimeDialog>
      )}
    </>
  );
}
