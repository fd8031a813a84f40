import type { JSX } from "preact";
import type { OwnerInvitation, Tenant } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { usePolling } from "../page/reloading.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { useDialog } from "../ui/use-dialog.ts";
import { PAGE, useListed } from "../ui/use-lists.ts";
import { FlagsSection } from "./flags-section.tsx";
import { LinkDialog, PurgeDialog, StopDialog, TenantDialog } from "./tenant-dialogs.tsx";
import { STATE_NAMES, type TenantAction, TenantRow } from "./tenant-row.tsx";

/** Dialog that is open. */
type Task =
  | { readonly name: "add" }
  | { readonly name: "edit" | "suspend" | "archive" | "purge"; readonly tenant: Tenant }
  | { readonly name: "link"; readonly invitation: OwnerInvitation };

/** Interval at which the list is loaded again while a tenant is being purged, in ms. */
const PURGING_MS = 1000;

/** Tenants and flags, for operators. Needs no connection, so that operators can resume their own tenant. */
export function TenantsPage(): JSX.Element {
  const tenants = useListed(() => Array.fromAsync(rest.tenants.list({ limit: PAGE })));
  const { task, show, close, done } = useDialog<Task>(tenants.reload);
  usePolling(
    tenants,
    tenants.value?.some(({ state }) => state === "purging"),
    PURGING_MS,
  );
  const invite = async (tenantId: string) => {
    show({ name: "link", invitation: (await requested(() => rest.tenants.invite({ tenantId }))).body });
  };
  const act = (name: TenantAction, tenant: Tenant) => {
    if (name === "invite") attempt(invite(tenant.id));
    else if (name === "resume") attempt(requested(() => rest.tenants.resume({ tenantId: tenant.id })).finally(tenants.reload));
    else show({ name, tenant });
  };
  const saved = (created?: Tenant) => {
    done();
    if (created !== undefined) act("invite", created);
  };
  return (
    <SettingsFrame>
      <ListSection
        title="Tenants"
        description="The organizations on this gateway. You see their totals, but none of their conversations."
        list={tenants}
        empty="There are no tenants yet."
        searchLabel="Find a tenant"
        matches={({ id, name, note, state }, search) => containsWords(`${id} ${name} ${note} ${STATE_NAMES[state]}`, search)}
        action={
          tenants.value !== null && (
            <Button variant="primary" onClick={() => show({ name: "add" })}>
              Add a tenant
            </Button>
          )
        }
      >
        {(tenant) => <TenantRow key={tenant.id} tenant={tenant} onAction={(name) => act(name, tenant)} />}
      </ListSection>
      {tenants.value !== null && <FlagsSection onChanged={tenants.reload} />}
      {task?.name === "add" && <TenantDialog tenant={undefined} onDone={saved} onClose={close} />}
      {task?.name === "edit" && <TenantDialog tenant={task.tenant} onDone={saved} onClose={close} />}
      {(task?.name === "suspend" || task?.name === "archive") && (
        <StopDialog action={task.name} tenant={task.tenant} onDone={done} onClose={close} />
      )}
      {task?.name === "purge" && <PurgeDialog tenant={task.tenant} onDone={done} onClose={close} />}
      {task?.name === "link" && <LinkDialog invitation={task.invitation} onClose={close} />}
    </SettingsFrame>
  );
}
