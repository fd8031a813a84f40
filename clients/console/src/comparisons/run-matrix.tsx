import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Comparison, TestRun } from "#sdk";
import { describeTestRun } from "#sdk/view";
import { comparisonsText as text } from "../texts/comparisons.ts";
import { OutputDialog } from "./output-dialog.tsx";
import { TestResult } from "./test-result.tsx";

/** The result of each combination of code and tests. */
export function RunMatrix({ comparison }: { comparison: Comparison }): JSX.Element {
  const [opened, setOpened] = useState<TestRun | null>(null);
  const { base, attempts } = comparison;
  const sides = [{ ...base, sessionId: "base", name: text.before }, ...attempts];
  return (
    <section>
      <h2>{text.allRuns}</h2>
      <p class="soft">{text.allRunsWhy}</p>
      <div class="card comparison-scroller">
        <table class="comparison-table" aria-label={text.allRuns}>
          <thead>
            <tr>
              <th scope="col">{text.code}</th>
              <th scope="col">{text.columns.existingTests}</th>
              {attempts.map(({ sessionId, name }) => (
                <th key={sessionId} scope="col">
                  {text.testsOf(name)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {sides.map(({ sessionId, name, tests }) => (
              <tr key={sessionId}>
                <th scope="row">{name}</th>
                {sides.map(({ sessionId: side }) => {
                  const run = tests.find(({ of }) => of === side);
                  return (
                    <td key={side}>
                      {run === undefined ? "–" : <TestResult label={describeTestRun(run)} onOpen={() => setOpened(run)} />}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {opened !== null && <OutputDialog comparison={comparison} runs={[opened]} onClose={() => setOpened(null)} />}
    </section>
  );
}
