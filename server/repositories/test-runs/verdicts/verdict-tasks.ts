import type { TestChange, TestRun } from "../../../../generated/gateway/types.ts";
import { TaskPool } from "../../../core/threads/task-pool.ts";
import { TaskLimitError } from "../../../core/threads/task-protocol.ts";
import type { FeedbackFailure } from "./feedback-prompt.ts";
import type { FileChange } from "./file-change.ts";
import type { FailedRun } from "./missing-names.ts";
import type { newTestFailure, RunOfWork } from "./new-test-failures.ts";
import type { AddedTest, AddedTestResult } from "./test-outcome.ts";

/** Work that runs in threads, because it takes seconds for large files and outputs. */
export interface VerdictTasks {
  testChanges: { request: readonly FileChange[]; result: TestChange[] };
  removedCases: { request: readonly FileChange[]; result: string[] };
  missingNames: { request: FailedRun; result: string[] };
  failedNames: { request: string; result: string[] };
  passedTests: { request: string; result: number };
  hasRunTests: { request: string; result: boolean };
  newTestFailure: { request: RunOfWork; result: ReturnType<typeof newTestFailure> };
  judgeAddedTest: { request: AddedTest; result: AddedTestResult };
  feedbackPrompt: { request: { command: string; failures: readonly FeedbackFailure[] }; result: string };
}

const POOL = new TaskPool<VerdictTasks>(new URL("./verdicts.worker.ts", import.meta.url), { timeMs: 30_000, heapMib: 512 });

/** Runs `testChanges`. If that exceeds a limit, all files count as oversized: their changes have no names of tests. */
export async function describeTestChanges(tenantId: string, files: readonly FileChange[]): Promise<TestChange[]> {
  if (files.length === 0) return [];
  const unread = (file: FileChange): FileChange => ({ ...file, oldText: file.oldText && "", newText: file.newText && "" });
  return (await POOL.run(tenantId, "testChanges", files).catch(nullIfTooLarge)) ?? POOL.run(tenantId, "testChanges", files.map(unread));
}

/** Runs `removedCases`. Returns null if that exceeds a limit. */
export async function findRemovedCases(tenantId: string, files: readonly FileChange[]): Promise<string[] | null> {
  if (files.every(({ oldText }) => oldText === null)) return [];
  return POOL.run(tenantId, "removedCases", files).catch(nullIfTooLarge);
}

/** Decides whether a failed run is `incompatible`. Only its whole output can show that nothing else has failed. */
export async function judgeFailure(
  tenantId: string,
  run: FailedRun & Pick<TestRun, "outputTruncated">,
): Promise<Pick<TestRun, "status" | "missingNames" | "message">> {
  const names = await POOL.run(tenantId, "missingNames", run).catch(nullIfTooLarge);
  if (names === null) return { status: "failed", message: "The changes are too large to check whether the tests only lack new names." };
  if (names.length === 0) return { status: "failed" };
  if (!run.outputTruncated) return { status: "incompatible", missingNames: names };
  return { status: "failed", message: "The tests use names that this code lacks. The output is too long to rule out other failures." };
}

/** Returns the names of the failed tests of a run; none if the runner is unknown, or the output is incomplete. */
export async function failedNames(tenantId: string, run: Pick<FailedRun, "output"> & Pick<TestRun, "outputTruncated">): Promise<string[]> {
  return run.outputTruncated ? [] : POOL.run(tenantId, "failedNames", run.output);
}

/** Runs `hasRunTests`. */
export function showsTests(tenantId: string, { output }: Pick<FailedRun, "output">): Promise<boolean> {
  return POOL.run(tenantId, "hasRunTests", output);
}

/** Runs `passedTests`. */
export function countPassed(tenantId: string, { output }: Pick<FailedRun, "output">): Promise<number> {
  return POOL.run(tenantId, "passedTests", output);
}

/** Runs `newTestFailure`. */
export async function judgeNewTests(tenantId: string, run: RunOfWork): Promise<ReturnType<typeof newTestFailure>> {
  return (await POOL.run(tenantId, "newTestFailure", run).catch(nullIfTooLarge)) ?? "possible";
}

/** Runs `judgeAddedTest`. */
export function judgeTest(tenantId: string, test: AddedTest): Promise<AddedTestResult> {
  return POOL.run(tenantId, "judgeAddedTest", test);
}

/** Runs `feedbackPrompt`. */
export function writeFeedback(tenantId: string, command: string, failures: readonly FeedbackFailure[]): Promise<string> {
  return POOL.run(tenantId, "feedbackPrompt", { command, failures });
}

function nullIfTooLarge(error: unknown): null {
  if (error instanceof TaskLimitError) return null;
  throw error;
}
