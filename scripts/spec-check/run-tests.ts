import { stripVTControlCharacters } from "node:util";
import { createVitest, type SerializedError, type TestModule } from "vitest/node";

/**
 * Test files by their path, each with a pattern for the names of the tests to run. A text has to match a test, and an empty one selects
 * all. A `RegExp` is derived from a change, and may match none.
 */
export type TestSelection = Readonly<Record<string, string | RegExp>>;

const MAX_DIFF_LINES = 10;

/** Runs tests and updates their snapshots. Returns the failures, and the access checks that have rejected. */
export async function runTests(selection: TestSelection): Promise<{ failures: string[]; denials: string[] }> {
  // Each further worker or project would load the spec and the gateway again.
  const vitest = await createVitest({ watch: false, update: true, silent: true, reporters: [{}], maxWorkers: 1 });
  try {
    await vitest.standalone();
    const files = await vitest.globTestSpecifications();
    const selected = Object.entries(selection).flatMap(([path, names]) => {
      const found = files.filter(({ moduleId }) => moduleId.endsWith(`/${path}`));
      if (found.length === 0) throw new Error(`There is no test file ${path}.`);
      return found.map(({ project, moduleId }) => {
        const shared = project.name === "slow" ? vitest.getProjectByName("unit") : project;
        return shared.createSpecification(moduleId, { testNamePattern: new RegExp(names) });
      });
    });
    const { testModules, unhandledErrors } = await vitest.runTestSpecifications(selected);
    const unmatched = testModules
      .filter((module) => typeof selection[module.relativeModuleId] === "string" && module.state() === "skipped")
      .map(({ relativeModuleId }) => `${relativeModuleId}: No test has run. Install what it needs, or correct the pattern of its tests.`);
    return {
      failures: [...testModules.flatMap(failuresOf), ...unmatched, ...(unhandledErrors as SerializedError[]).flatMap(linesOf)],
      denials: testModules.flatMap((module) => module.meta().denials ?? []),
    };
  } finally {
    await vitest.close();
  }
}

function failuresOf(module: TestModule): string[] {
  const outside = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors().map(linesOf));
  const tests = [...module.children.allTests("failed")].map((test) => [test.fullName, ...(test.result().errors ?? []).flatMap(linesOf)]);
  return [...outside, ...tests].map((lines) => `${module.relativeModuleId}: ${lines.join("\n")}`);
}

function linesOf({ message, diff = "" }: SerializedError): string[] {
  const differences = stripVTControlCharacters(String(diff)).match(/^[+-] .*/gm) ?? [];
  return [message, ...differences.slice(0, MAX_DIFF_LINES)];
}
