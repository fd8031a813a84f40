import type { JSX } from "preact";
import type { ApiKey, ApiKeyWithSecret, Permission } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { DAY_MS } from "../../../shared/durations.ts";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { formatDate } from "../page/format.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { SelectField } from "../ui/select-field.tsx";
import { chosenPermissions, PermissionChoice } from "./permission-choice.tsx";

const EXPIRY_CHOICES: [days: number, name: string][] = [
  [30, "in 30 days"],
  [90, "in 90 days"],
  [365, "in a year"],
  [0, "never"],
];

const OVERLAP_CHOICES: [minutes: number, name: string][] = [
  [0, "not any more"],
  [60, "for another hour"],
  [1440, "for another day"],
  [10080, "for another week"],
];

interface KeyDialogProps {
  readonly apiKey: ApiKey;
  /** Called after the change, with the key if it has a new secret. */
  readonly onDone: (key?: ApiKeyWithSecret) => void;
  readonly onClose: () => void;
}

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
    if (permissions.length === 0) throw new Error("Choose at least one permission.");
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
      const condition = await ifUnchanged(apiKey, rest.apiKeys.read({ apiKeyId: apiKey.id }), body);
      await requested(() => rest.apiKeys.update({ apiKeyId: apiKey.id, body, ...condition }));
      onDone();
    }
  };
  const current = apiKey?.expiresAt === undefined ? "does not expire" : `expires ${formatDate(apiKey.expiresAt)}`;
  const choices = EXPIRY_CHOICES.map(([days, name]) => [String(days), name] as const);
  return (
    <Dialog title={apiKey === undefined ? "New API key" : `Edit “${apiKey.name}”`} class="large" isForm onClose={onClose}>
      <Form action={apiKey === undefined ? "Create a key" : "Save"} onSubmit={submit}>
        <Field
          label="Name"
          hint="What the key is for, such as “Nightly build”."
          name="name"
          maxLength={SCALARS.ApiKeyName.maxLength}
          defaultValue={apiKey?.name}
          autoComplete="off"
        />
        <SelectField
          label="Expires"
          name="expiry"
          value={apiKey === undefined ? String(USUAL_DAYS) : UNCHANGED}
          choices={apiKey === undefined ? choices : [[UNCHANGED, `${current} (unchanged)`], ...choices]}
        />
        <PermissionChoice offered={offered} chosen={apiKey?.permissions ?? []} />
        <Field
          label="Addresses (optional)"
          hint="IP addresses and ranges from which the key works, such as 203.0.113.7 or 10.0.0.0/8. Leave empty for all."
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
    <Dialog title={`Replace the secret of “${apiKey.name}”`} isForm onClose={onClose}>
      <p>You get a new key with the same permissions. Programs that still use the old key have to switch to it.</p>
      <Form action="Create the new key" onSubmit={rotate}>
        <SelectField
          label="The old key works"
          name="overlap"
          value={String(HOUR_MINUTES)}
          choices={OVERLAP_CHOICES.map(([minutes, name]) => [String(minutes), name] as const)}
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
    <ConfirmDialog title={`Delete “${apiKey.name}”?`} action="Delete" isDangerous onConfirm={remove} onClose={onClose}>
      <p>Programs that use the key stop working at once. This cannot be undone.</p>
    </ConfirmDialog>
  );
}
