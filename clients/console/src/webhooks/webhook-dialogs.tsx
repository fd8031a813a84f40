import type { JSX } from "preact";
import type { Webhook, WebhookWithSecret } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Checkbox, Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

/** Prefixes of the types of entries, and what they are about. */
export const KIND_NAMES = [
  ["turn.failed", "A turn fails"],
  ["turn.completed", "A turn succeeds"],
  ["turn.stopped", "A turn is stopped"],
  ["question.asked", "An agent asks a question"],
  ["permission.asked", "An agent asks for a permission"],
  ["session.", "A session is created or changed"],
  ["member.", "Members join, change or sign in"],
  ["budget.exceeded", "A budget is exceeded"],
  ["job.dead", "A job fails permanently"],
] as const;

interface WebhookDialogProps {
  readonly webhook: Webhook;
  /** Called after the change, with the webhook if it has a new secret. */
  readonly onDone: (webhook?: WebhookWithSecret) => void;
  readonly onClose: () => void;
}

interface EditProps extends Omit<WebhookDialogProps, "webhook"> {
  /** The webhook to change; undefined to add one. */
  readonly webhook: Webhook | undefined;
}

const KINDS: readonly string[] = KIND_NAMES.map(([type]) => type);

/** Adds a webhook, or changes one. */
export function WebhookDialog({ webhook, onDone, onClose }: EditProps): JSX.Element {
  const submit = async ({ url = "", description = "", others = "" }: Readonly<Record<string, string>>, data: FormData) => {
    const types = [...data.getAll("type").map(String), ...others.split(/[\s,;]+/).filter((type) => type !== "")];
    if (types.length === 0) throw new Error("Choose at least one occasion.");
    const about = description.trim();
    if (webhook === undefined) {
      const body = { url: url.trim(), types, ...(about === "" ? {} : { description: about }) };
      onDone((await requested(() => rest.webhooks.create({ body }))).body);
    } else {
      const body = { url: url.trim(), types, description: about === "" ? null : about };
      const condition = await ifUnchanged(webhook, rest.webhooks.read({ webhookId: webhook.id }), body);
      await requested(() => rest.webhooks.update({ webhookId: webhook.id, body, ...condition }));
      onDone();
    }
  };
  const chosen = webhook?.types ?? [];
  return (
    <Dialog title={webhook === undefined ? "Add a webhook" : "Edit the webhook"} isForm onClose={onClose}>
      <Form action={webhook === undefined ? "Add a webhook" : "Save"} onSubmit={submit}>
        <Field
          label="URL"
          hint="It receives POST requests, signed as Standard Webhooks define it."
          name="url"
          type="url"
          class="input mono"
          maxLength={2000}
          defaultValue={webhook?.url}
          autoComplete="off"
        />
        <Field
          label="Description (optional)"
          name="description"
          required={false}
          maxLength={500}
          defaultValue={webhook?.description}
          autoComplete="off"
        />
        <fieldset class="webhook-kinds">
          <legend>Send when</legend>
          {KIND_NAMES.map(([type, name]) => (
            <Checkbox key={type} name="type" value={type} defaultChecked={chosen.includes(type)}>
              <span>{name}</span>
            </Checkbox>
          ))}
        </fieldset>
        <Field
          label="Other types (optional)"
          hint="Prefixes of journal entry types, separated by spaces, for example: project. skill.changed"
          name="others"
          class="input mono"
          required={false}
          defaultValue={chosen.filter((type) => !KINDS.includes(type)).join(" ")}
          autoComplete="off"
        />
      </Form>
    </Dialog>
  );
}

export function RotateSecretDialog({ webhook, onDone, onClose }: WebhookDialogProps): JSX.Element {
  const rotate = async () => onDone((await requested(() => rest.webhooks.rotateSecret({ webhookId: webhook.id }))).body);
  return (
    <ConfirmDialog title="Create a new secret?" action="New secret" onConfirm={rotate} onClose={onClose}>
      <p>For 24 hours, requests are signed with both secrets, so that you can replace it in the receiver.</p>
    </ConfirmDialog>
  );
}

export function DeleteWebhookDialog({ webhook, onDone, onClose }: WebhookDialogProps): JSX.Element {
  const remove = async () => {
    await requested(() => rest.webhooks.delete({ webhookId: webhook.id }));
    onDone();
  };
  return (
    <ConfirmDialog title="Delete the webhook?" action="Delete" isDangerous onConfirm={remove} onClose={onClose}>
      <p class="mono breakable">{webhook.url}</p>
      <p>Requests that are still waiting are not sent.</p>
    </ConfirmDialog>
  );
}
