import type { RetentionPolicy } from "../../../generated/gateway/types.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { sessionsAfter } from "../../sessions/session-store.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { settingsNamespace } from "../settings/namespaces.ts";
import { SESSION_RETENTION } from "../settings/values/known-settings.ts";
import { type Candidate, groupSessions, type SessionGroup, toCandidate } from "./expiry.ts";

const PAGE_ROWS = 500;
// @reads automations, automation_runs, automation_steps: one query finds the sessions in which they will continue.
const OF_AUTOMATIONS = `SELECT session_id AS id FROM automations WHERE state = 'active'
  UNION ALL SELECT session_id FROM automation_runs WHERE ended_at IS NULL
  UNION ALL SELECT session_id FROM automation_steps WHERE run_id IN (SELECT id FROM automation_runs WHERE ended_at IS NULL)`;

/** Reads all sessions of a tenant, the longest unused first. */
export async function readGroups(storage: Pick<Storage, "query">, tenantId: string): Promise<SessionGroup[]> {
  const rows = await storage.query<{ id: string | null }>({ kind: "registry", tenantId }, OF_AUTOMATIONS, []);
  const ofAutomations = new Set(rows.flatMap(({ id }) => id ?? []));
  const all: Candidate[] = [];
  for (;;) {
    const page = await sessionsAfter(storage, tenantId, all.at(-1)?.id ?? "", PAGE_ROWS);
    all.push(...page.map((session) => toCandidate(session, ofAutomations)));
    if (page.length < PAGE_ROWS) return groupSessions(all);
  }
}

/** Reads the policy of a tenant. Bypasses the cache, which may have a policy that was removed. @throws GatewayError CONFIG_UNAVAILABLE */
export async function readTenantPolicy(store: ConfigStore, tenantId: string): Promise<RetentionPolicy> {
  if (!(await store.mayHaveEntries())) return {};
  const settings = Object.entries(SESSION_RETENTION);
  const tenant = await store.tenant(tenantId);
  const entries = await tenant.readNow(settings.map(([, { key }]) => ({ namespace: settingsNamespace(tenantId), key })));
  return Object.fromEntries(
    settings.flatMap(([field, { isValid }], at) => (isValid(entries[at]?.value) ? [[field, entries[at]?.value]] : [])),
  );
}
