import type { TenantTotals } from "../../../generated/gateway/types.ts";
import { type Actor, type DraftOf, eventEntry, journalEntry } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";

/** Data of the entries in the operators' journal, by their types. */
interface PlatformJournalData {
  "account.address_released": Readonly<Record<string, never>>;
  "account.recovery_created": Readonly<Record<string, never>>;
  "account.unlinked": Readonly<Record<string, never>>;
  "agent.sign_in_started": Readonly<Record<string, never>>;
  "agent.signed_in": Readonly<Record<string, never>>;
  "agent.signed_out": Readonly<Record<string, never>>;
  "agent_program.version_requested": { readonly version: string };
  "cluster.restored": Readonly<Record<string, never>>;
  "flags.changed": { readonly names: readonly string[] };
  "gateway.drain_requested": { readonly name: string };
  "mail_domain.confirmed": { readonly tenantId: string };
  "mail_domain.removed": { readonly tenantId: string };
  "operator.invited": { readonly tenantId: string };
  "operator.joined": Readonly<Record<string, never>>;
  "operator.removed": Readonly<Record<string, never>>;
  // The name and the note of a tenant are never recorded, because the entries outlive its purge.
  "tenant.archived": Readonly<Record<string, never>>;
  "tenant.changed": { readonly fields: readonly string[] };
  "tenant.created": Readonly<Record<string, never>>;
  "tenant.owner_invited": Readonly<Record<string, never>>;
  "tenant.purge_started": Readonly<Record<string, never>>;
  "tenant.purged": Partial<TenantTotals>;
  "tenant.resumed": Readonly<Record<string, never>>;
  "tenant.suspended": Readonly<Record<string, never>>;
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
