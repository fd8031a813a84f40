import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { OwnerInvitation, Tenant } from "#sdk";
import { OneTimeDialog, OneTimeText } from "../content/one-time-text.tsx";
import { identity } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";
import { formatDate } from "../page/format.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { totalsText } from "./tenant-row.tsx";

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
    const condition = await ifUnchanged(tenant, rest.tenants.read({ tenantId }), body);
    await requested(() => rest.tenants.update({ tenantId, body, ...condition }));
    onDone();
  };
  return (
    <Dialog title={tenant === undefined ? "Add a tenant" : "Edit the tenant"} isForm onClose={onClose}>
      <Form action={tenant === undefined ? "Add a tenant" : "Save"} onSubmit={submit}>
        {tenant === undefined && (
          <Field
            label="ID"
            hint="Letters, digits, dots, dashes and underscores. It cannot be changed, or used again after a purge."
            name="id"
            class="input mono"
            maxLength={64}
            pattern="[A-Za-z0-9][A-Za-z0-9._\-]*"
            autoComplete="off"
          />
        )}
        <Field label="Name (optional)" name="name" required={false} maxLength={100} defaultValue={tenant?.name} autoComplete="off" />
        <Field
          label="Note (optional)"
          hint="Only operators see it."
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
  const verb = action === "suspend" ? "Suspend" : "Archive";
  return (
    <ConfirmDialog title={`${verb} ${tenant.name}?`} action={verb} isDangerous onConfirm={stop} onClose={onClose}>
      <p>
        {action === "suspend"
          ? "Its people are disconnected, and running turns stop. Queued turns, jobs and automations wait until you resume it."
          : "Everything in the tenant stops, and its members see that it is closed. Its data is kept, and you can resume it."}
      </p>
      {tenant.id === identity.value?.tenantId && <p class="bad">You are signed in to this tenant. Only this page keeps working for you.</p>}
    </ConfirmDialog>
  );
}

/** Asks for the name of a tenant before it is purged. */
export function PurgeDialog({ tenant, onDone, onClose }: TenantDialogProps): JSX.Element {
  const { id: tenantId, name, totals } = tenant;
  const [typed, setTyped] = useState("");
  const purge = async () => {
    if (typed.trim() !== name) throw new Error("This is not the name of the tenant.");
    await requested(() => rest.tenants.purge({ tenantId, body: { name } }));
    onDone();
  };
  return (
    <ConfirmDialog title={`Purge ${name}?`} action="Purge permanently" isDangerous onConfirm={purge} onClose={onClose}>
      <p>This permanently removes its sessions, files, settings and members. Only a backup can bring them back.</p>
      {totals !== undefined && <p class="soft">{totalsText(totals)}</p>}
      <Field
        label="Name of the tenant"
        hint={`Type “${name}” to confirm.`}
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
    <OneTimeDialog title="Invite the first owner" onClose={onClose}>
      <p>Whoever opens this link first becomes the owner of the tenant. It works until {formatDate(invitation.expiresAt)}.</p>
      <OneTimeText label="Link for the first owner" content={invitation.link} copy="Copy the link" />
    </OneTimeDialog>
  );
}
