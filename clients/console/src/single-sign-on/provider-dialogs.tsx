import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { RoleDefinition } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { roleName } from "../page/role-name.ts";
import { ROOT } from "../page/root.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice, TextField } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { changeProvider, FIELD_NAMES, type Provider } from "./providers.ts";
import { UrlRow } from "./url-row.tsx";

const DELETE_EFFECTS = [
  "Everybody who signed in there is signed out.",
  "Its rules, its SCIM token and what its directory has sent are deleted. Members stay.",
  "People without a password need a recovery link from an operator.",
];

interface ProviderDialogProps {
  /** Undefined to add one. */
  readonly provider: Provider | undefined;
  readonly tenantId: string;
  /** Roles that the person may give. */
  readonly roles: readonly RoleDefinition[];
  readonly onClose: () => void;
}

const VERBATIM = { autocapitalize: "off", autocomplete: "off", spellcheck: false } as const;

/** Adds or changes a provider. The redirect URL comes first, because a provider asks for it before it issues a client ID. */
export function ProviderDialog({ provider, tenantId, roles, onClose }: ProviderDialogProps): JSX.Element {
  const [name, setName] = useState(provider?.name ?? "");
  const [role, setRole] = useState(provider?.role ?? "");
  const isNew = provider === undefined;
  const save = async ({ company = "", issuer = "", clientId = "", clientSecret }: Readonly<Record<string, string>>) => {
    const body = {
      company: company.trim(),
      issuer,
      clientId: clientId.trim(),
      ...(clientSecret && { clientSecret }),
      ...(role && { role }),
    };
    await changeProvider(() => rest.signInProviders.write({ name, body, ...(isNew ? { ifNoneMatch: "*" } : { ifMatch: provider.etag }) }));
    onClose();
  };
  return (
    <Dialog title={isNew ? "Add a provider" : `Edit ${provider.company}`} class="large" isForm onClose={onClose}>
      <Form action="Save" onSubmit={save}>
        {isNew && (
          <TextField
            label={FIELD_NAMES.name}
            hint="Lowercase letters, digits, - and _. It is part of the URLs and cannot be changed."
            value={name}
            onChange={(typed) => setName(typed.toLowerCase())}
            input={VERBATIM}
          />
        )}
        {isNew && <UrlRow name="Redirect URL" url={`${ROOT.href}auth/sso/callback/${tenantId}.${name || "NAME"}`} />}
        <Field label={FIELD_NAMES.company} hint="Shown on the sign-in page." name="company" defaultValue={provider?.company} />
        <Field
          label={FIELD_NAMES.issuer}
          name="issuer"
          type="url"
          defaultValue={provider?.issuer}
          {...(provider && { hint: "Changing it signs out everybody who signed in there." })}
        />
        <Field label={FIELD_NAMES.clientId} name="clientId" defaultValue={provider?.clientId} {...VERBATIM} />
        <Field
          label={FIELD_NAMES.clientSecret}
          name="clientSecret"
          class="input secret"
          required={isNew}
          {...(provider && { hint: "Leave it empty to keep the secret." })}
          {...VERBATIM}
        />
        <Choice
          label="Role at the first sign-in"
          value={role}
          choices={[["", "None: people need an invitation"], ...roles.map((one) => [one.name, roleName(one.name)] as const)]}
          onChange={setRole}
        />
      </Form>
    </Dialog>
  );
}

/** Lists the effects of deleting a provider, and deletes it. */
export function DeleteProviderDialog({ provider, onClose }: { provider: Provider; onClose: () => void }): JSX.Element {
  const remove = () => changeProvider(() => rest.signInProviders.delete({ name: provider.name }));
  return (
    <ConfirmDialog title={`Delete ${provider.company}?`} action="Delete" isDangerous onConfirm={remove} onClose={onClose}>
      <ul class="effects">
        {DELETE_EFFECTS.map((effect) => (
          <li key={effect}>{effect}</li>
        ))}
      </ul>
    </ConfirmDialog>
  );
}
