import type { GrantFiles, Isolation } from "../agents/process/isolation.ts";
import type { Layout } from "../core/storage/data-folder/layout.ts";
import { isUntrusted } from "./session-kinds.ts";
import type { SessionRecord } from "./session-record.ts";

type GrantSession = Pick<SessionRecord, "id" | "source" | "restrictions">;

/** Returns the places of a session's host grants. */
export function grantFiles(layout: Layout, tenantId: string, { id, source }: GrantSession): GrantFiles {
  return {
    bound: layout.grantableHosts,
    session: layout.sessionHostGrants(id),
    tenant: layout.repositoryHostGrants(tenantId),
    repository: source?.repositoryId ?? null,
  };
}

/** Returns the reason why no host grant applies to a session; null if they do. Pure. */
export function whyWithoutGrants(session: GrantSession, isolation: Isolation | undefined): string | null {
  if (isUntrusted(session)) return "Members cannot permit hosts for a session with other people's code.";
  if (session.restrictions?.hosts !== undefined) return "The session is restricted to the hosts of its automation.";
  return isolation?.hasOwnHosts ? "Only the operator can permit hosts for this agent, in sandbox.hosts of its entry." : null;
}

/** Adds the host grants of a session to the rules of its sandbox, if they apply. */
export function withGrants(
  isolation: Isolation | undefined,
  layout: Layout,
  tenantId: string,
  session: GrantSession,
): Isolation | undefined {
  if (isolation === undefined || whyWithoutGrants(session, isolation) !== null) return isolation;
  return { ...isolation, grants: grantFiles(layout, tenantId, session) };
}
