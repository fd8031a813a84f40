import type { JSX } from "preact";
import type { ApiKey, ApiKeyWithSecret, Permission } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { rest } from "../gateway/rest.ts";
import { dateOf } from "../page/format.ts";
import { accessText as text } from "../texts/access.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { SelectField } from "../ui/select-field.tsx";
import { chosenPermissions, PermissionChoice } from "./permission-choice.tsx";

interface KeyDialogProps {
  readonly apiKey: ApiKey;
  /** Called after the change, with the key if it has a new secret. */
  readonly onDone: (key?: ApiKeyWithSecret) => void;
  readonly onClose: () => void;
}

const DAY_MS = 86_400_000;
/** Validity that is chosen at first, in days. */
const USUAL_DAYS = 90;
/** Choice of an expiry that stays as it is. */
const UNCHANGED = "unchanged";
const HOUR_MINUTES = 60;

interface EditKeyProps extends Omit<KeyDialogProps, "apiKey"> {
  /** The key to change; undefined to create one. */
  readonly apiKey: ApiKey | undefined;
  /** Permissions that the person has. */
  readonly offered: readonly Permission[];
}

/** Creates an API key, or changes one. */
export function KeyDialog({ apiKey, offered, onDone, onClose }: EditKeyProps): JSX.Element {
  const submit = async ({ name = "", expiry = "", addresses = "" }: Readonly<Record<string, string>>, data: FormData) => {
    const permissions = chosenPermissions(data);
    if (permissions.length === 0) throw new Error(text.choosePermission);
    const allowedAddresses = addresses.split(/[\s,;]+/).filter((address) => address !== "");
    const expiresAt = expiry === "0" ? null : new Date(Date.now() + Number(expiry) * DAY_MS).toISOString();
    if (apiKey === undefined) {
      const body = {
        name: name.trim(),
        permissions,
        ...(allowedAddresses.length === 0 ? {} : { allowedAddresses }),
        ...(expiresAt === null ? {} : { expiresAt }),
      };
      onDone((await requested(() => rest.apiKeys.create({ body }))).body);
    } else {
      const body = { name: name.trim(), permissions, allowedAddresses, ...(expiry === UNCHANGED ? {} : { expiresAt }) };
      await requested(() => rest.apiKeys.update({ apiKeyId: apiKey.id, body }));
      onDone();
    }
  };
  const current = apiKey?.expiresAt === undefined ? text.neverExpires : text.expiresAt(dateOf(apiKey.expiresAt));
  const choices = text.expiryChoices.map(([days, name]) => [String(days), name] as const);
  return (
    <Dialog title={apiKey === undefined ? text.createKeyTitle : text.editKey(apiKey.name)} class="large" isForm onClose={onClose}>
      <Form action={apiKey === undefined ? text.createKey : text.save} onSubmit={submit}>
        <Field
          label={text.keyName}
          hint={text.keyNameHint}
          name="name"
          maxLength={SCALARS.ApiKeyName.maxLength}
          defaultValue={apiKey?.name}
          autoComplete="off"
        />
        <SelectField
          label={text.expires}
          name="expiry"
          value={apiKey === undefined ? String(USUAL_DAYS) : UNCHANGED}
          choices={apiKey === undefined ? choices : [[UNCHANGED, text.unchanged(current)], ...choices]}
        />
        <PermissionChoice offered={offered} chosen={apiKey?.permissions ?? []} />
        <Field
          label={`${text.addresses} (${text.optional})`}
          hint={text.addressesHint}
          name="addresses"
          class="input mono"
          required={false}
          defaultValue={apiKey?.allowedAddresses?.join(", ")}
          autoComplete="off"
        />
      </Form>
    </Dialog>
  );
}

/** Gives a key another secret. */
export function RotateKeyDialog({ apiKey, onDone, onClose }: KeyDialogProps): JSX.Element {
  const rotate = async ({ overlap = "" }: Readonly<Record<string, string>>) => {
    const rotation = { apiKeyId: apiKey.id, body: { overlapMinutes: Number(overlap) } };
    onDone((await requested(() => rest.apiKeys.rotate(rotation))).body);
  };
  return (
    <Dialog title={text.rotateTitle(apiKey.name)} isForm onClose={onClose}>
      <p>{text.rotateWhy}</p>
      <Form action={text.rotateAction} onSubmit={rotate}>
        <SelectField
          label={text.overlap}
          name="overlap"
          value={String(HOUR_MINUTES)}
          choices={text.overlapChoices.map(([minutes, name]) => [String(minutes), name] as const)}
        />
      </Form>
    </Dialog>
  );
}

export function DeleteKeyDialog({ apiKey, onDone, onClose }: KeyDialogProps): JSX.Element {
  const remove = async () => {
    await requested(() => rest.apiKeys.delete({ apiKeyId: apiKey.id }));
    onDone();
  };
  return (
    <ConfirmDialog
      title={text.deleteKeyTitle(apiKey.name)}
      action={text.delete}
      cancel={text.cancel}
      isDangerous
      onConfirm={remove}
      onClose={onClose}
    >
      <p>{text.deleteKeyWhy}</p>
    </ConfirmDialog>
  );
}
