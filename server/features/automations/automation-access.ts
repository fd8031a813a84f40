import type { AutomationPolicy, Permission, RecordedRun, RetentionPolicy } from "../../../generated/gateway/types.ts";
import { requirePermission, requirePermissionOrOwn } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { found } from "../../core/request/resource.ts";
import { withoutPrivate } from "../../core/storage/session-visibility.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { writesServer } from "../../repositories/landings/landing-parts.ts";
import { sessionMadePrivate } from "../../sessions/errors.ts";
import type { StoredAutomation, StoredRun } from "./automation.ts";
import type { AutomationStore } from "./automation-store.ts";
import type { RunStore } from "./run-store.ts";

/** @throws GatewayError NOT_FOUND */
export async function findAutomation(automations: Pick<AutomationStore, "read">, tenantId: string, id: string): Promise<StoredAutomation> {
  return found(await automations.read(tenantId, id), "automation");
}

/** @throws GatewayError NOT_FOUND */
export async function findRun(runs: Pick<RunStore, "read">, tenantId: string, id: string): Promise<StoredRun> {
  return found(await runs.read(tenantId, id), "run");
}

/** Checks that a caller may decide what an automation does: only its creator, who must be allowed its landings. @throws GatewayError FORBIDDEN */
export function requireOwn({ createdBy, definition }: StoredAutomation, membership: Membership, policy = definition.policy): void {
  if (createdBy !== membership.userId)
    throw new GatewayError("FORBIDDEN", "The automation belongs to another user, and acts for them. You can only pause or delete it.");
  requireLanding(policy, membership);
}

/** Returns the permissions that the landings of a policy need in addition to those of any run. Pure. */
export function landingPermissions({ land }: AutomationPolicy = {}): Permission[] {
  if (land === undefined) return [];
  return writesServer(land.way, land) ? ["session:read", "credential:manage"] : ["session:read"];
}

/** @throws GatewayError FORBIDDEN */
export function requireLanding(policy: AutomationPolicy | undefined, membership: Membership): void {
  for (const needed of landingPermissions(policy)) requirePermission(membership, needed, "The automation lands its work. ");
}

/** Checks that a caller may stop an automation. @throws GatewayError FORBIDDEN */
export function requireControl({ createdBy }: StoredAutomation, membership: Membership): void {
  if (createdBy !== membership.userId) requirePermission(membership, "automation:manage", "The automation belongs to another user. ");
}

/** Checks that somebody could do by hand what a retention policy does to their sessions. @throws GatewayError FORBIDDEN */
export function requireRetention(policy: RetentionPolicy | null | undefined, membership: Membership): void {
  if (policy?.archiveAfterDays !== undefined) requirePermission(membership, "session:archive");
  if (policy?.deleteAfterDays !== undefined) requirePermissionOrOwn(membership, "session:delete");
}

const SESSIONS_OF_RUNS = `
  SELECT id AS "runId", 'sessions/' || session_id AS subject FROM automation_runs
    WHERE id IN (SELECT value FROM json_each(?)) AND session_id IS NOT NULL
  UNION ALL SELECT run_id, 'sessions/' || session_id FROM automation_steps
    WHERE run_id IN (SELECT value FROM json_each(?)) AND session_id IS NOT NULL`;

const REJECTED_RUNS = `
  SELECT run_id AS "runId" FROM automation_steps WHERE run_id IN (SELECT value FROM json_each(?)) AND status = 'rejected'`;

/**
 * Returns a function that gives each of some runs as a person sees it: with its rejection, and without texts from its sessions if one is
 * hidden from them.
 */
export async function runsSeenBy(
  storage: Pick<Storage, "query">,
  membership: Membership,
  runs: readonly Pick<StoredRun, "id">[],
): Promise<(run: RecordedRun) => RecordedRun> {
  const { tenantId, userId } = membership;
  const ids = JSON.stringify(runs.map(({ id }) => id));
  const all = await storage.query<{ runId: string; subject: string }>({ kind: "registry", tenantId }, SESSIONS_OF_RUNS, [ids, ids]);
  const seen = new Set(await withoutPrivate(storage, tenantId, all, userId));
  const hidden = new Set(all.filter((session) => !seen.has(session)).map(({ runId }) => runId));
  const rejected = await storage.query<{ runId: string }>({ kind: "registry", tenantId }, REJECTED_RUNS, [ids]);
  return (run) => {
    const shown = hidden.has(run.id) || !membership.may("session:read") ? withoutStepAnswers(run) : run;
    const isRejected = run.status === "cancelled" && rejected.some(({ runId }) => runId === run.id);
    return { ...(hidden.has(run.id) ? withoutTexts(shown) : shown), ...(isRejected && { rejected: true }) };
  };
}

function withoutStepAnswers({ steps, ...run }: RecordedRun): RecordedRun {
  return { ...run, ...(steps && { steps: steps.map(({ answer: _answer, ...step }) => step) }) };
}

/** Questions can quote the answers of earlier steps, and errors the output of an agent. */
function withoutTexts({ answer: _answer, steps, ...run }: RecordedRun): RecordedRun {
  const { message } = sessionMadePrivate();
  const errorOf = ({ error }: Pick<RecordedRun, "error">) => error && { error: { ...error, message } };
  const shown = steps?.map(({ question: _question, ...step }) => ({ ...step, ...errorOf(step) }));
  return { ...run, ...errorOf(run), ...(shown && { steps: shown }) };
}
