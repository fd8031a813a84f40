import type { JSX } from "preact";
import type { Comparison, TestRun } from "#sdk";
import { describeTestRun } from "#sdk/view";
import { useDialog } from "../ui/use-dialog.ts";
import { OutputDialog } from "./output-dialog.tsx";
import { TestResult } from "./test-result.tsx";

/** The result of each combination of code and tests. */
export function RunMatrix({ comparison }: { comparison: Comparison }): JSX.Element {
  const { task: opened, show, close } = useDialog<TestRun>();
  const { base, attempts } = comparison;
  const sides = [{ ...base, sessionId: "base", name: "Before the change" }, ...attempts];
  return (
    <section>
      <h2>All test runs</h2>
      <p class="soft">Each row's code with each column's tests. Choose a result to read its output.</p>
      <div class="card comparison-scroller">
        <table class="comparison-table" aria-label="All test runs">
          <thead>
            <tr>
              <th scope="col">Code</th>
              <th scope="col">Existing tests</th>
              {attempts.map(({ sessionId, name }) => (
                <th key={sessionId} scope="col">
                  Tests of {name}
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
                    <td key={side}>{run === undefined ? "–" : <TestResult label={describeTestRun(run)} onOpen={() => show(run)} />}</td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {opened !== null && <OutputDialog comparison={comparison} runs={[opened]} onClose={close} />}
    </section>
  );
}
