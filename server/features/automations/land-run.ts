import { withoutCommands } from "../../core/markdown/without-mentions.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { byUser } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { commitWork } from "../../repositories/deliveries/commit-work.ts";
import type { landingsModule } from "../../repositories/landings/landings-module.ts";
import type { LandingRequest } from "../../repositories/landings/stored-landing.ts";
import { memberCall } from "../../sessions/api/background/member-call.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { SessionOperation } from "../../sessions/directory/owner-calls.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { requireLanding } from "./automation-access.ts";
import type { AutomationStore } from "./automation-store.ts";
import { repairPermissionsOf } from "./policy.ts";
import { expectRuns, type RunStore } from "./run-store.ts";

/**
 * Starts the landing of a run. It is committed together with `ending`, the statements that end the run, so that neither a restart nor a
 * cancellation can separate them. Returns false if there is nothing to land, and `ending` is left to the caller. Throws a GatewayError.
 */
export type LandRun = SessionOperation<{ readonly runId: string; readonly ending: readonly Statement[] }, boolean>;

const WORK_OF_OTHERS = `SELECT 1 FROM journal WHERE subject = ? AND actor LIKE 'user:%' AND actor <> ?
  AND type IN ('turn.started', 'turn.steered', 'question.answered', 'session.file_saved', 'session.file_restored') LIMIT 1`;

export function landRuns({ parts, service }: ReturnType<typeof landingsModule>, automations: AutomationStore, runs: RunStore): LandRun {
  async function start(session: SessionRuntime, { tenantId, sessionId, runId, ending }: Parameters<LandRun>[0]): Promise<boolean> {
    const run = await runs.read(tenantId, runId);
    if (run?.status !== "running") return true;
    // The creator may have turned landing off during the run.
    const automation = await automations.read(tenantId, run.automationId);
    const land = automation?.definition.policy?.land;
    if (automation === null || land === undefined) return false;
    const call = await memberCall(parts, session, { userId: automation.createdBy, isAutomatic: true }, runId);
    requireLanding({ land }, call.membership);
    const params = [`sessions/${sessionId}`, byUser(automation.createdBy).actor];
    if ((await parts.storage.query({ kind: "registry", tenantId }, WORK_OF_OTHERS, params)).length > 0) {
      throw new GatewayError("FORBIDDEN", "Another member has worked in the session. Review its changes, and land them yourself.");
    }
    await session.workspace.restoreFolder();
    const message = withoutCommands(automation.name);
    if ((await reportingGitErrors(() => commitWork(parts, call, { message, isPublished: false }))) === null) return false;
    const permissions = repairPermissionsOf(run);
    // The validator has filled in the defaults.
    const request = { ...omitUndefined({ maxCost: run.definition.maxCost }), ...land, permissions } as LandingRequest;
    await service.start(call, request, () => [expectRuns(1, runId, "running"), ...ending], automation.id);
    return true;
  }
  return parts.sessions.owners.define("automation.land", (session, request) => {
    // The workspace of an idle session is reduced after its run.
    session.runningRequests++;
    return start(session, request).finally(() => session.runningRequests--);
  });
}
