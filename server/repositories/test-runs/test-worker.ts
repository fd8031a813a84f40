import { GatewayError } from "../../core/request/gateway-error.ts";
import { onWorker } from "../../core/request/on-worker.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import type { JobParts } from "../jobs/job-parts.ts";
import type { TestRunRequest, TestRunResult } from "./test-run.ts";
import type { TestRunner } from "./test-runner.ts";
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

/** The result of a run that was not interrupted. */
export type EndedRun = TestRunResult & { readonly status: Exclude<TestRunResult["status"], "cancelled"> };

type RunFiles = Pick<TestRunRequest, "code" | "tests" | "added" | "prefersAlone" | "isFix">;

/** Returns a function that runs the test command of some settings. It throws OWNER_UNAVAILABLE if the run has to be repeated. */
export function testRunsOf(
  runner: Pick<TestRunner, "run">,
  { command, paths: testPaths, ...settings }: TestSettings,
  request: Pick<TestRunRequest, "tenantId" | "group" | "session" | "signal">,
): (files: RunFiles) => Promise<EndedRun> {
  if (command === null) throw new Error("The repository has no test command.");
  return async (files) => {
    const { status, message, ...result } = await runner.run({ ...settings, ...request, ...files, command, testPaths });
    if (status === "cancelled") throw new GatewayError("OWNER_UNAVAILABLE", "The test run was interrupted, and will be repeated.");
    return { status, ...result, ...(message !== undefined && { message: safeMessage(message) }) };
  };
}

interface SessionRuns extends SessionKey, Pick<TestRunRequest, "group" | "signal" | "isFix"> {
  readonly checkpoint: string;
  readonly settings: TestSettings;
}

/** Runs the tests of one tree on the code of another. Both are in the session's store, and are by default the files of the checkpoint. */
type RunTests = (code?: string, tests?: string) => Promise<EndedRun>;

/** Calls a function that tests the work of one session. Its runs share their set-up, which is removed afterwards. */
export async function withTestRuns<Result>(
  parts: JobParts & TestRuns,
  { tenantId, sessionId, checkpoint, settings, group, signal, isFix }: SessionRuns,
  use: (run: RunTests) => Promise<Result>,
): Promise<Result> {
  const [runner, { record: session }] = await Promise.all([parts.runner(), parts.sessions.records.find(tenantId, sessionId)]);
  const side = (tree: string | undefined) => ({ sessionId, checkpoint, ...omitUndefined({ tree }) });
  const run = testRunsOf(runner, settings, { tenantId, group, session, signal });
  return use((code, tests) => run({ code: side(code), tests: side(tests), ...(isFix && { isFix }) })).finally(
    () => void runner.release(group),
  );
}
