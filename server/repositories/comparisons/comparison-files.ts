import { hash } from "node:crypto";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import { noRepository } from "../../sessions/changes/diffs.ts";
import { changeTotals, type TreeChange } from "../../sessions/changes/tree-diff.ts";
import type { SessionOperation } from "../../sessions/directory/owner-calls.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { CheckpointDiff, type DiffSide } from "../test-runs/checkpoint-diff.ts";
import { isFlaky } from "../test-runs/repeats.ts";
import { isRunnerFile, settingsMerge } from "../test-runs/runner-settings.ts";
import type { TestRunner } from "../test-runs/test-runner.ts";
import { testRunsOf } from "../test-runs/test-worker.ts";
import type { FileChange } from "../test-runs/verdicts/file-change.ts";
import { testPathsAmong } from "../test-runs/verdicts/test-paths.ts";
import { describeTestChanges, judgeFailure, writeFeedback } from "../test-runs/verdicts/verdict-tasks.ts";
import { provenFailures } from "./attempt-verdict.ts";
import type { ComparisonStore } from "./comparison-store.ts";
import { attemptOf } from "./decisions.ts";
import { type Cell, matrixOf, resultsOf } from "./progress.ts";
import { BASE, type Progress, type Snapshot, type StoredAttempt, type StoredComparison, type StoredRun } from "./stored-comparison.ts";

export interface ComparisonFilesOptions {
  readonly storage: Storage;
  readonly store: Pick<ComparisonStore, "output">;
  readonly sessions: Pick<SessionParts, "git" | "records">;
  readonly runner: TestRunner;
  /** Calls `Checkpoints.copyFromFork` on the owner of a session. */
  readonly copyFromFork: SessionOperation<{ readonly forkId: string; readonly id: string; readonly head: string | null }, null>;
}

const FLAKY = "The tests are flaky: none of them failed in every run.";

type AttemptFiles = Pick<StoredAttempt, "snapshot" | "changes" | "testChanges">;

export type RunResult = Omit<StoredRun, "id" | "key"> & { readonly output: string };

/** Reads, compares and tests the files of attempts. All methods can throw a GitError. */
export class ComparisonFiles {
  readonly #options: ComparisonFilesOptions;

  constructor(options: ComparisonFilesOptions) {
    this.#options = options;
  }

  /** Returns the files of a fork before its turn; null if it has no repository. They outlast the fork in the store of its original. */
  async readBase(tenantId: string, { sessionId }: StoredComparison, fork: SessionRuntime, signal: AbortSignal): Promise<Snapshot | null> {
    const { storage, sessions, copyFromFork } = this.#options;
    const unchanged = { sessionId, codeDigest: "", testsDigest: "", hasTests: false };
    if (fork.isHeld) {
      // The turn must not wait for the files, because it is what asks for a worker. The log is still that of the original.
      const copied = await new CheckpointHistory(storage).newest(fork);
      return copied === null ? null : { ...unchanged, checkpoint: copied };
    }
    await fork.workspace.restoreFolder();
    const checkpoint = await sessions.git.checkpoints.take(tenantId, fork, signal);
    if (checkpoint === null) return null;
    await fork.workspace.storeFolder();
    await copyFromFork({ tenantId, sessionId, forkId: fork.record.id, id: checkpoint.id, head: checkpoint.head }, signal);
    return { ...unchanged, checkpoint: checkpoint.id };
  }

  /** Describes the present files of an attempt. */
  async readAttempt(
    tenantId: string,
    { progress: { base, settings } }: StoredComparison,
    session: SessionRuntime,
    signal: AbortSignal,
  ): Promise<AttemptFiles> {
    const { storage, sessions } = this.#options;
    if (base === null) return { snapshot: null };
    await session.workspace.restoreFolder();
    const checkpoint = await sessions.git.checkpoints.current(tenantId, session, signal);
    if (checkpoint === null) throw noRepository();
    // Other gateways test and show the result.
    await session.workspace.storeFolder();
    const side = { sessionId: session.record.id, checkpoint: checkpoint.id, skippedPath: checkpoint.skipped[0]?.path };
    return CheckpointDiff.read(storage.files.sessions, tenantId, [base, side], (diff) => this.#describe(tenantId, settings, side, diff));
  }

  async #describe(
    tenantId: string,
    settings: Progress["settings"],
    side: DiffSide & Pick<Snapshot, "skippedPath">,
    diff: CheckpointDiff,
  ): Promise<AttemptFiles> {
    const [files, paths] = await Promise.all([diff.files(), diff.paths()]);
    const testPaths = await testPathsAmong(paths, settings.paths);
    const isTest = (path: string) => testPaths.has(path);
    const affectsTests = (path: string) => isTest(path) || isRunnerFile(path, settings.command ?? "") || settingsMerge(path) !== undefined;
    // A file that leaves or joins the tests by a rename counts as deleted or created.
    const testFiles = files.flatMap((file) => {
      const { path, oldPath = path } = file;
      return isTest(path) && isTest(oldPath) ? [file] : [path, oldPath].filter(isTest).map((one) => ({ path: one }));
    });
    return {
      changes: changeTotals(files),
      testChanges: await describeTestChanges(tenantId, await diff.contents(testFiles)),
      snapshot: {
        ...side,
        codeDigest: digestOf(paths.filter(({ path }) => !isTest(path))),
        testsDigest: digestOf(paths.filter(({ path }) => affectsTests(path))),
        hasTests: testFiles.length > 0,
      },
    };
  }

  /** Compares two sides. @throws GatewayError NOT_FOUND, INVALID_STATE */
  between<T>(tenantId: string, progress: Progress, from: string, to: string, use: (diff: CheckpointDiff) => Promise<T>): Promise<T> {
    const [before, after] = [from, to].map((id) => {
      const attempt = id === BASE ? null : attemptOf(progress, id);
      return attempt === null || attempt.changes?.files === 0 ? progress.base : attempt.snapshot;
    });
    if (before && after) return CheckpointDiff.read(this.#options.storage.files.sessions, tenantId, [before, after], use);
    throw new GatewayError("INVALID_STATE", "Files can be compared only in a git repository, and after the attempt has ended.");
  }

  /** Runs the test command for a cell. A failure counts only if it repeats. */
  async test(tenantId: string, comparison: StoredComparison, cell: Cell, signal: AbortSignal): Promise<RunResult> {
    const [{ id, sessionId, progress }, { code, tests }] = [comparison, cell];
    const { runner, sessions } = this.#options;
    const session = await runner.rulesFor(tenantId, (await sessions.records.find(tenantId, sessionId)).record, progress.attempts);
    const runTests = testRunsOf(runner, progress.settings, { tenantId, group: id, session, signal });
    const run = () => runTests({ code, tests });
    const first = await run();
    const result = await this.#judge(tenantId, comparison, cell, first);
    return result.status === "failed" && (await isFlaky(tenantId, first, run)) ? { ...result, status: "error", message: FLAKY } : result;
  }

  /** Marks a failed run as incompatible if its tests only lack the names of their author. */
  async #judge(tenantId: string, { task, progress }: StoredComparison, { code, tests }: Cell, result: RunResult): Promise<RunResult> {
    if (result.status !== "failed" || tests.id === BASE || tests.id === code.id) return result;
    const [authorChanges, testedChanges] = await Promise.all([
      this.#changes(tenantId, progress, BASE, tests.id, "code"),
      this.#changes(tenantId, progress, BASE, code.id, "code"),
    ]);
    const verdict = await judgeFailure(tenantId, { ...result, prompt: task.text, authorChanges, testedChanges });
    return {
      ...result,
      ...verdict,
      ...(verdict.message && result.message && { message: safeMessage(`${verdict.message} ${result.message}`) }),
    };
  }

  /** Returns the prompt with the failures of an attempt. @throws GatewayError INVALID_STATE if it has none */
  async feedback(tenantId: string, { id: comparisonId, progress }: StoredComparison, sessionId: string): Promise<string> {
    const authors = provenFailures(matrixOf(progress), sessionId);
    const failed = resultsOf(progress).filter(({ code, tests }) => code.id === sessionId && authors.includes(tests.id));
    const { command } = progress.settings;
    if (command === null || failed.length === 0) {
      throw new GatewayError("INVALID_STATE", "The attempt has no failures on the existing tests or on those of the other attempts.");
    }
    const failures = failed.map(async ({ tests, run }) => ({
      author: tests.id === BASE ? null : attemptOf(progress, tests.id).name,
      output: await this.#options.store.output({ tenantId, comparisonId }, run.id),
      files: (await this.#changes(tenantId, progress, sessionId, tests.id, "tests")).flatMap(({ path, newText: text }) =>
        text ? [{ path, text }] : [],
      ),
    }));
    return writeFeedback(tenantId, command, await Promise.all(failures));
  }

  /** Removes the set-ups that the runs of a comparison have shared. */
  release(comparisonId: string): Promise<void> {
    return this.#options.runner.release(comparisonId);
  }

  async #changes(tenantId: string, progress: Progress, from: string, to: string, part: "code" | "tests"): Promise<FileChange[]> {
    if (from === to) return [];
    return this.between(tenantId, progress, from, to, async (diff) => {
      const files = await diff.files();
      const testPaths = await testPathsAmong(files, progress.settings.paths);
      return diff.contents(files.filter(({ path }) => testPaths.has(path) === (part === "tests")));
    });
  }
}

function digestOf(changes: readonly TreeChange[]): string {
  return changes.length === 0 ? "" : hash("sha256", JSON.stringify(changes.map(({ bytes, after }) => [bytes.toString("latin1"), after])));
}
