import type { JSX } from "preact";
import type { Webhook, WebhookWithSecret } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { webhooksText as text } from "../texts/webhooks.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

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

const KINDS: readonly string[] = text.kindNames.map(([type]) => type);

/** Adds a webhook, or changes one. */
export function WebhookDialog({ webhook, onDone, onClose }: EditProps): JSX.Element {
  const submit = async ({ url = "", description = "", others = "" }: Readonly<Record<string, string>>, data: FormData) => {
    const types = [...data.getAll("type").map(String), ...others.split(/[\s,;]+/).filter((type) => type !== "")];
    if (types.length === 0) throw new Error(text.chooseKind);
    const about = description.trim();
    if (webhook === undefined) {
      const body = { url: url.trim(), types, ...(about === "" ? {} : { description: about }) };
      onDone((await requested(() => rest.webhooks.create({ body }))).body);
    } else {
      const body = { url: url.trim(), types, description: about === "" ? null : about };
      await requested(() => rest.webhooks.update({ webhookId: webhook.id, body }));
      onDone();
    }
  };
  const chosen = webhook?.types ?? [];
  return (
    <Dialog title={webhook === undefined ? text.addTitle : text.editTitle} isForm onClose={onClose}>
      <Form action={webhook === undefined ? text.add : text.save} onSubmit={submit}>
        <Field
          label={text.url}
          hint={text.urlHint}
          name="url"
          type="url"
          class="input mono"
          maxLength={2000}
          defaultValue={webhook?.url}
          autoComplete="off"
        />
        <Field
          label={text.description}
          name="description"
          required={false}
          maxLength={500}
          defaultValue={webhook?.description}
          autoComplete="off"
        />
        <fieldset class="webhook-kinds">
          <legend>{text.kinds}</legend>
          {text.kindNames.map(([type, name]) => (
            <label key={type} class="check">
              <input type="checkbox" name="type" value={type} defaultChecked={chosen.includes(type)} />
              <span>{name}</span>
            </label>
          ))}
        </fieldset>
        <Field
          label={text.otherKinds}
          hint={text.otherKindsHint}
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
    <ConfirmDialog title={text.rotateTitle} action={text.rotate} cancel={text.cancel} onConfirm={rotate} onClose={onClose}>
      <p>{text.rotateWhy}</p>
    </ConfirmDialog>
  );
}

export function DeleteWebhookDialog({ webhook, onDone, onClose }: WebhookDialogProps): JSX.Element {
  const remove = async () => {
    await requested(() => rest.webhooks.delete({ webhookId: webhook.id }));
    onDone();
  };
  return (
    <ConfirmDialog title={text.deleteTitle} action={text.delete} cancel={text.cancel} isDangerous onConfirm={remove} onClose={onClose}>
      <p class="mono breakable">{webhook.url}</p>
      <p>{text.deleteWhy}</p>
    </ConfirmDialog>
  );
}
