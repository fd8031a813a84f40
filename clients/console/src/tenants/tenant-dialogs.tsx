import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { OwnerInvitation, Tenant } from "#sdk";
import { OneTimeText } from "../content/one-time-text.tsx";
import { identity } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { dateOf } from "../page/format.ts";
import { tenantsText as text } from "../texts/tenants.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

interface TenantDialogProps {
  readonly tenant: Tenant;
  /** Called after the change, with the tenant if it is new. */
  readonly onDone: (created?: Tenant) => void;
  readonly onClose: () => void;
}

interface EditProps extends Omit<TenantDialogProps, "tenant"> {
  /** The tenant to change; undefined to add one. */
  readonly tenant: Tenant | undefined;
}

/** Adds a tenant, or changes one. */
export function TenantDialog({ tenant, onDone, onClose }: EditProps): JSX.Element {
  const submit = async ({ id = "", name = "", note = "" }: Readonly<Record<string, string>>) => {
    const tenantId = tenant?.id ?? id.trim();
    const body = { name: name.trim() || tenantId, note: note.trim() };
    if (tenant === undefined) return onDone((await requested(() => rest.tenants.create({ body: { id: tenantId, ...body } }))).body);
    await requested(() => rest.tenants.update({ tenantId, body }));
    onDone();
  };
  return (
    <Dialog title={tenant === undefined ? text.add : text.editTitle} isForm onClose={onClose}>
      <Form action={tenant === undefined ? text.add : text.save} onSubmit={submit}>
        {tenant === undefined && (
          <Field
            label={text.id}
            hint={text.idHint}
            name="id"
            class="input mono"
            maxLength={64}
            pattern="[A-Za-z0-9][A-Za-z0-9._\-]*"
            autoComplete="off"
          />
        )}
        <Field label={text.optionalName} name="name" required={false} maxLength={100} defaultValue={tenant?.name} autoComplete="off" />
        <Field
          label={text.note}
          hint={text.noteHint}
          name="note"
          required={false}
          maxLength={2000}
          defaultValue={tenant?.note}
          autoComplete="off"
        />
      </Form>
    </Dialog>
  );
}

/** Asks before a tenant is suspended or archived. */
export function StopDialog({ action, tenant, onDone, onClose }: TenantDialogProps & { action: "suspend" | "archive" }): JSX.Element {
  const stop = async () => {
    await requested(() => rest.tenants[action]({ tenantId: tenant.id }));
    onDone();
  };
  const { title, why, action: label } = text[action];
  return (
    <ConfirmDialog title={title(tenant.name)} action={label} cancel={text.cancel} isDangerous onConfirm={stop} onClose={onClose}>
      <p>{why}</p>
      {tenant.id === identity.value?.tenantId && <p class="bad">{text.isOwn}</p>}
    </ConfirmDialog>
  );
}

/** Asks for the name of a tenant before it is purged. */
export function PurgeDialog({ tenant, onDone, onClose }: TenantDialogProps): JSX.Element {
  const { id: tenantId, name, totals } = tenant;
  const [typed, setTyped] = useState("");
  const purge = async () => {
    if (typed.trim() !== name) throw new Error(text.wrongName);
    await requested(() => rest.tenants.purge({ tenantId, body: { name } }));
    onDone();
  };
  return (
    <ConfirmDialog
      title={text.purgeTitle(name)}
      action={text.purgeAction}
      cancel={text.cancel}
      isDangerous
      onConfirm={purge}
      onClose={onClose}
    >
      <p>{text.purgeWhy}</p>
      {totals !== undefined && <p class="soft">{text.totals(totals)}</p>}
      <Field
        label={text.purgeName}
        hint={text.purgeHint(name)}
        value={typed}
        autoComplete="off"
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
      />
    </ConfirmDialog>
  );
}

/** Shows the link for the first owner of a tenant. */
export function LinkDialog({ invitation, onClose }: { invitation: OwnerInvitation; onClose: () => void }): JSX.Element {
  return (
    <Dialog title={text.invite} isForm onClose={onClose}>
      <p>{text.linkWhy(dateOf(invitation.expiresAt))}</p>
      <OneTimeText label={text.link} content={invitation.link} copy={text.copyLink} />
      <div class="dialog-actions">
        <button type="button" class="button" onClick={onClose}>
          {text.done}
        </button>
      </div>
    </Dialog>
  );
}
