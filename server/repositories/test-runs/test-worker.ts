import { GatewayError } from "../../core/request/gateway-error.ts";
import { onWorker } from "../../core/request/on-worker.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import type { JobParts } from "../jobs/job-parts.ts";
import type { TestRunRequest, TestRunResult } from "./test-run.ts";
import type { TestRuns } from "./test-runs-module.ts";
import type { TestSettings } from "./test-settings.ts";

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

interface SessionRuns extends SessionKey, Pick<TestRunRequest, "group" | "signal"> {
  readonly checkpoint: string;
  readonly settings: TestSettings;
}

/** Runs the tests of one tree on the code of another. Both are in the session's store, and are by default the files of the checkpoint. */
type RunTests = (code?: string, tests?: string) => Promise<TestRunResult>;

/** Calls a function that tests the work of one session. Its runs share their set-up, which is removed afterwards. */
export async function withTestRuns<Result>(
  parts: JobParts & TestRuns,
  { tenantId, sessionId, checkpoint, settings, group, signal }: SessionRuns,
  use: (run: RunTests) => Promise<Result>,
): Promise<Result> {
  const { command, paths: testPaths, ...others } = settings;
  if (command === null) throw new Error("The repository has no test command.");
  const [runner, { record: session }] = await Promise.all([parts.runner(), parts.sessions.records.find(tenantId, sessionId)]);
  const side = (tree: string | undefined) => ({ sessionId, checkpoint, ...omitUndefined({ tree }) });
  const request = { tenantId, group, session, command, testPaths, ...others, signal };
  return use((code, tests) => runner.run({ ...request, code: side(code), tests: side(tests) })).finally(() => void runner.release(group));
}
