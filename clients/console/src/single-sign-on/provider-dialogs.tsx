import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { RoleDefinition } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ROOT } from "../page/root.ts";
import { roleName } from "../texts/en.ts";
import { ssoText as text } from "../texts/single-sign-on.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice, TextField } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { changeProvider, type Provider } from "./providers.ts";
import { UrlRow } from "./url-row.tsx";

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
    <Dialog title={isNew ? text.add : text.editTitle(provider.company)} class="large" isForm onClose={onClose}>
      <Form action={text.save} onSubmit={save}>
        {isNew && (
          <TextField
            label={text.fields.name}
            hint={text.nameHint}
            value={name}
            onChange={(typed) => setName(typed.toLowerCase())}
            input={VERBATIM}
          />
        )}
        {isNew && <UrlRow name={text.redirectUrl} url={`${ROOT.href}auth/sso/callback/${tenantId}.${name || "NAME"}`} />}
        <Field label={text.fields.company} hint={text.companyHint} name="company" defaultValue={provider?.company} />
        <Field
          label={text.fields.issuer}
          name="issuer"
          type="url"
          defaultValue={provider?.issuer}
          {...(provider && { hint: text.issuerChange })}
        />
        <Field label={text.fields.clientId} name="clientId" defaultValue={provider?.clientId} {...VERBATIM} />
        <Field
          label={text.fields.clientSecret}
          name="clientSecret"
          class="input secret"
          required={isNew}
          {...(provider && { hint: text.secretKept })}
          {...VERBATIM}
        />
        <Choice
          label={text.firstRole}
          value={role}
          choices={[["", text.byInvitation], ...roles.map((one) => [one.name, roleName(one.name)] as const)]}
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
    <ConfirmDialog
      title={text.deleteTitle(provider.company)}
      action={text.delete}
      cancel={text.cancel}
      isDangerous
      onConfirm={remove}
      onClose={onClose}
    >
      <ul class="effects">
        {text.deleteEffects.map((effect) => (
          <li key={effect}>{effect}</li>
        ))}
      </ul>
    </ConfirmDialog>
  );
}
