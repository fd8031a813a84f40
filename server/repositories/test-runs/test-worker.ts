import { GatewayError } from "../../core/request/gateway-error.ts";
import { onWorker } from "../../core/request/on-worker.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import type { JobParts } from "../jobs/job-parts.ts";

/**
 * Defines a task that tests the code of a session, on a worker with its labels. Otherwise like `onWorker`.
 *
 * @returns a function that throws GatewayError OWNER_UNAVAILABLE while there is no such worker
 */
export function onTestWorker<Request extends SessionKey, Result>(
  { gateways, sessions }: JobParts,
  name: string,
  task: (request: Request, signal: AbortSignal) => Promise<Result>,
): (request: Request, signal: AbortSignal) => Promise<Result> {
  if (!gateways.isCluster) return task;
  const run = onWorker<Request, Result>(gateways, name, (request, signal) => reportingGitErrors(() => task(request, signal)));
  return async (request, signal) => {
    const { tenantId, sessionId } = request;
    const { labels } = await sessions.demandOf(tenantId, (await sessions.records.find(tenantId, sessionId)).record);
    // Runs on the same worker share their set-ups.
    return run(request, { labels, key: sessionId, signal }).catch((error: unknown) => {
      throw error instanceof GatewayError && error.code === "AGENT_UNAVAILABLE"
        ? new GatewayError("OWNER_UNAVAILABLE", error.message)
        : error;
    });
  };
}
