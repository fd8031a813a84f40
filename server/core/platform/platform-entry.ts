import type { TenantTotals } from "../../../generated/gateway/types.ts";
import { type Actor, type DraftOf, eventEntry, journalEntry } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";

type NoData = Readonly<Record<string, never>>;

/** Data of the entries in the operators' journal, by their types. */
interface PlatformJournalData {
  "account.address_released": NoData;
  "account.recovery_created": NoData;
  "account.unlinked": NoData;
  "agent.sign_in_started": NoData;
  "agent.signed_in": NoData;
  "agent.signed_out": NoData;
  "agent_program.version_requested": { readonly version: string };
  "cluster.restored": NoData;
  "flags.changed": { readonly names: readonly string[] };
  "gateway.drain_requested": { readonly name: string };
  "mail_domain.confirmed": { readonly tenantId: string };
  "mail_domain.removed": { readonly tenantId: string };
  "operator.invited": { readonly tenantId: string };
  "operator.joined": NoData;
  "operator.removed": NoData;
  "paired_device.created": NoData;
  "paired_device.deleted": NoData;
  "paired_device.link_created": NoData;
  // The name and the note of a tenant are never recorded, because the entries outlive its purge.
  "tenant.archived": NoData;
  "tenant.changed": { readonly fields: readonly string[] };
  "tenant.created": NoData;
  "tenant.owner_invited": NoData;
  "tenant.purge_started": NoData;
  "tenant.purged": Partial<TenantTotals>;
  "tenant.resumed": NoData;
  "tenant.suspended": NoData;
}

/** Returns the statement that records a change in the operators' journal. Put it directly behind the statement that makes the change. */
export function platformEntry(actor: Actor, draft: DraftOf<PlatformJournalData>, time: number): Statement {
  return journalEntry<PlatformJournalData>(actor, draft, time);
}

/** Returns the statement that records something that changed nothing in `platform.db`. */
export function platformEvent(actor: Actor, draft: DraftOf<PlatformJournalData>, time: number): Statement {
  return eventEntry<PlatformJournalData>(actor, draft, time);
}

/** Actor of changes by commands on the gateway's machine, where nobody signs in. */
export const BY_HOST: Actor = { actor: "operator:host", address: null, correlationId: null };
