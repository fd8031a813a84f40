import { v5 as uuidv5 } from "uuid";
import type { Attempt, Comparison, TestRun } from "../../../generated/gateway/types.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { isoTime } from "../../core/util/text.ts";
import { attemptVerdict, provenFailures } from "./attempt-verdict.ts";
import { TAIL_LENGTH } from "./comparison-store.ts";
import { type CellResult, matrixOf, resultsOf } from "./progress.ts";
import { BASE, type StoredAttempt, type StoredComparison } from "./stored-comparison.ts";

/** Returns a comparison as clients get it. Pure. @param tails see `ComparisonStore.tails` */
export function presentComparison(comparison: StoredComparison, tails: ReadonlyMap<string, string> = new Map()): Comparison {
  const { id, sessionId, state, task, progress, createdBy } = comparison;
  const { name, text, repositoryId } = task;
  const [results, matrix] = [resultsOf(progress), matrixOf(progress)];
  const rowOf = (codeId: string) =>
    results.filter(({ code }) => code.id === codeId).map((result) => presentRun(result, tails.get(result.run.id) ?? "", TAIL_LENGTH));
  const presentAttempt = ({ index: _index, fork: _fork, step: _step, snapshot: _snapshot, ...shown }: StoredAttempt): Attempt => {
    const tests = rowOf(shown.sessionId);
    return {
      ...shown,
      tests,
      ...(tests.length > 0 && {
        verdict: attemptVerdict(matrix, shown.sessionId),
        provenFailures: provenFailures(matrix, shown.sessionId),
      }),
    };
  };
  const command = commandOrHint(repositoryId, progress.settings.command);
  const hint = [command.hint ?? [], ...progress.attempts.map(skippedHint)].flat().join(" ");
  return {
    ...{ id, sessionId, name, text, state, round: progress.round, createdBy },
    ...omitUndefined({ repositoryId, keptSessionId: progress.keptSessionId ?? undefined }),
    ...command,
    ...(state === "running" && progress.attempts.some((attempt) => attempt.state === "waiting") && { needsPerson: true }),
    ...(hint !== "" && { hint }),
    createdAt: isoTime(comparison.createdAt),
    updatedAt: isoTime(comparison.updatedAt),
    base: { tests: rowOf(BASE) },
    attempts: progress.attempts.map(presentAttempt),
  };
}

function skippedHint({ name, snapshot }: StoredAttempt): string[] {
  const path = snapshot?.skippedPath;
  return path === undefined ? [] : [`Nested repositories and very large files of "${name}" are not compared, such as "${path}".`];
}

export function presentRun(result: CellResult, output: string, maxLength = output.length): TestRun {
  const { key: _key, ...run } = result.run;
  return {
    ...run,
    id: cellId(result),
    of: result.tests.id,
    passed: run.status === "passed" || run.status === "failed" ? run.status === "passed" : null,
    output: output.slice(-maxLength).toWellFormed(),
    ...(output.length > maxLength && { outputTruncated: true }),
  };
}

/** Returns the ID that clients see. Cells that share a run have different ones. */
export function cellId({ code, tests, run }: CellResult): string {
  return uuidv5(`${code.id} ${tests.id}`, run.id);
}

/** Returns the test command, or the way to add one. */
export function commandOrHint(repositoryId: string | undefined, testCommand: string | null): Pick<Comparison, "testCommand" | "hint"> {
  if (testCommand !== null) return { testCommand };
  const remedy =
    repositoryId === undefined
      ? "begin with a registered repository that has a test command"
      : "set a test command (testCommand) in the settings of the repository";
  return { hint: `No tests are run. To let the attempts test each other, ${remedy}.` };
}
