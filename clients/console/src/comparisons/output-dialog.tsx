import type { JSX } from "preact";
import type { Comparison, TestRun } from "#sdk";
import { describeTestRun } from "#sdk/view";
import { TestOutput, TestResult } from "../content/test-result.tsx";
import { rest } from "../gateway/rest.ts";
import { duration } from "../page/format.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Problem } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { attemptName, isUnfinished, runsOf, testsName } from "./comparison-state.ts";

interface OutputDialogProps {
  readonly comparison: Comparison;
  readonly runs: readonly TestRun[];
  readonly onClose: () => void;
}

/** The current output of the test runs behind a cell, failures first. */
export function OutputDialog({ comparison, runs, onClose }: OutputDialogProps): JSX.Element {
  const shown = runsOf(comparison)
    .filter(({ run }) => runs.some(({ id }) => id === run.id))
    .sort((one, other) => Number(other.run.passed === false) - Number(one.run.passed === false));
  return (
    <Dialog title="Test output" class="large comparison-dialog" onClose={onClose}>
      {shown.length === 0 && <p class="soft">A new round has replaced these test runs.</p>}
      {shown.map(({ run, code }) => (
        <Output
          key={`${run.id} ${run.status}`}
          comparisonId={comparison.id}
          run={run}
          title={runTitle(code, attemptName(comparison, run.of))}
        />
      ))}
    </Dialog>
  );
}

function Output({ comparisonId, run, title }: { comparisonId: string; run: TestRun; title: string }): JSX.Element {
  const { value: whole, problem } = useLoaded(async () => (await rest.comparisons.readRun({ comparisonId, runId: run.id })).body, []);
  const { output, exitCode, durationMs, message, missingNames } = whole ?? run;
  const facts = [exitCode !== undefined && `Exit code ${exitCode}`, durationMs !== undefined && duration(durationMs)];
  return (
    <section class="test-output">
      <h3>{title}</h3>
      <p>
        <TestResult label={describeTestRun(run)} />
        <span class="soft">{facts.map((fact) => fact && ` · ${fact}`)}</span>
      </p>
      {run.status === "incompatible" && (
        <p>
          These tests use names that this code does not have, so they do not show whether it is correct.{" "}
          <code>{missingNames?.join(", ")}</code>
        </p>
      )}
      {message !== undefined && <p>{message}</p>}
      <Problem message={problem} />
      {whole?.outputTruncated && <p class="soft">The command wrote more than was stored.</p>}
      {whole?.output === "" && !isUnfinished(run) && <p class="soft">No output.</p>}
      <TestOutput output={output} />
    </section>
  );
}

function runTitle(code: string | undefined, tests: string | undefined): string {
  return `Code ${code === undefined ? "before the change" : `of ${code}`} with ${testsName(tests)}`;
}
