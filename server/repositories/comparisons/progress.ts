import { hash } from "node:crypto";
import type { Comparison } from "../../../generated/gateway/types.ts";
import type { TestMatrix } from "./attempt-verdict.ts";
import { type AttemptStep, BASE, type Progress, type Snapshot, type StoredAttempt, type StoredRun } from "./stored-comparison.ts";

/* The rules by which a comparison advances. No function here has other effects than on its arguments. */

/** The base, or an attempt whose files are known. */
export interface Side extends Snapshot {
  readonly id: string;
}

/** A combination of code and tests. */
export interface Cell {
  readonly code: Side;
  readonly tests: Side;
  /** Equal for cells that run the same command on the same files. */
  readonly key: string;
}

export interface CellResult extends Cell {
  readonly run: StoredRun;
}

/** Returns the cells that can run now, row by row. An attempt that is at work has none, and delays no others. */
export function cellsOf({ base, attempts, settings }: Progress): Cell[] {
  if (base === null || settings.command === null) return [];
  const ended = attempts.flatMap(({ sessionId, step, snapshot }) => (step === null && snapshot ? [{ id: sessionId, ...snapshot }] : []));
  const sides = [{ id: BASE, ...base }, ...ended];
  const keyOf = (code: Side, tests: Side) => hash("sha256", JSON.stringify([settings, code.codeDigest, tests.testsDigest]), "base64url");
  return sides.flatMap((code) => sides.map((tests) => ({ code, tests, key: keyOf(code, tests) })));
}

/** Returns the cells with their runs. */
export function resultsOf(progress: Progress): CellResult[] {
  return cellsOf(progress).flatMap((cell) => progress.runs.filter(({ key }) => key === cell.key).map((run) => ({ ...cell, run })));
}

export function matrixOf(progress: Progress): TestMatrix {
  const results = resultsOf(progress);
  return {
    authors: results.filter(({ code, tests }) => code.id === BASE && tests.hasTests).map(({ tests }) => tests.id),
    statusOf: (codeId, testsId) => results.find(({ code, tests }) => code.id === codeId && tests.id === testsId)?.run.status,
  };
}

export function isOpen({ status }: StoredRun): boolean {
  return status === "pending" || status === "running";
}

export function comparisonState({ keptSessionId, isStopped, attempts, runs }: Progress): Comparison["state"] {
  if (keptSessionId !== null) return "kept";
  if (isStopped) return "stopped";
  if (attempts.some(({ step }) => step !== null)) return "running";
  return runs.some(isOpen) ? "testing" : "ready";
}

/** Gives each cell a run. Results without a cell stay while an attempt is at work, because its code or its tests may not change. */
export function planRuns(progress: Progress, newId: () => string): void {
  const keys = new Set(cellsOf(progress).map(({ key }) => key));
  const isAtWork = progress.attempts.some(({ step }) => step !== null);
  progress.runs = progress.runs.filter((run) => keys.has(run.key) || (isAtWork && !isOpen(run)));
  for (const { key } of progress.runs) keys.delete(key);
  for (const key of keys) progress.runs.push({ id: newId(), key, status: "pending" });
  if (progress.isStopped) for (const run of progress.runs.filter(isOpen)) run.status = "cancelled";
}

type StepKey = { readonly index: number; readonly round: number };

/** Returns an attempt while it is at the step of a round. */
export function attemptAt(progress: Progress | undefined, { index, round }: StepKey): (StoredAttempt & { step: AttemptStep }) | undefined {
  return progress?.attempts.find((one): one is StoredAttempt & { step: AttemptStep } => one.index === index && one.step?.round === round);
}

/** Changes an attempt, unless its step has ended. One that is being stopped keeps its state. */
export function updateAttempt(progress: Progress, key: StepKey, fields: Partial<StoredAttempt>): void {
  const attempt = attemptAt(progress, key);
  if (attempt !== undefined) Object.assign(attempt, fields, attempt.step.isStopped && { state: attempt.state });
}
