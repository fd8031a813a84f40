import { appendFileSync } from "node:fs";
import { relative } from "node:path";
import type { Reporter, SerializedError, TestModule } from "vitest/node";
import { ROOT } from "../build/bundles.ts";

/** The outcome of a test file. */
export interface FileResult {
  readonly path: string;
  readonly passed: number;
  /** Names of the failed tests, each with the start of its error. */
  readonly failures: readonly string[];
  /** Names of the skipped tests, each with its reason. */
  readonly skips: readonly string[];
  /** The access checks that have rejected, each as `path:line`. See `denials.ts`. */
  readonly denials: string[];
  /** Elapsed time, with that of importing the file. */
  readonly seconds: number;
}

const LINES_SHOWN = 12;

/** Prints why tests were skipped. Appends the result of each file, as a line of JSON, to the file that `TEST_RESULTS` names. */
export default class ResultsReporter implements Reporter {
  readonly #skipsByReason = new Map<string, number>();

  onTestModuleEnd(module: TestModule): void {
    for (const test of module.children.allTests("skipped")) {
      const { note } = test.result() as { note?: string };
      if (note !== undefined) this.#skipsByReason.set(note, (this.#skipsByReason.get(note) ?? 0) + 1);
    }
    const file = process.env["TEST_RESULTS"];
    if (file !== undefined) appendFileSync(file, `${JSON.stringify(resultOf(module))}\n`);
  }

  onTestRunEnd(): void {
    for (const [reason, count] of this.#skipsByReason) console.log(`Skipped ${count}: ${reason}`);
    this.#skipsByReason.clear();
  }
}

function resultOf(module: TestModule): FileResult {
  const tests = (state: "passed" | "failed" | "skipped") => [...module.children.allTests(state)];
  const { collectDuration, duration } = module.diagnostic();
  // A file that cannot be loaded, or a hook that fails.
  const outside = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
  return {
    path: relative(ROOT, module.moduleId),
    passed: tests("passed").length,
    failures: [...outside.map(shorten), ...tests("failed").map((test) => `${test.fullName}\n    ${shorten(test.result().errors?.[0])}`)],
    skips: tests("skipped").map((test) => `${test.fullName}: ${(test.result() as { note?: string }).note ?? "skipped"}`),
    denials: module.meta().denials ?? [],
    seconds: (collectDuration + duration) / 1000,
  };
}

function shorten(error: SerializedError | undefined): string {
  const lines = (error?.stack ?? error?.message ?? "").split("\n");
  return lines
    .filter((line) => !line.includes("node_modules"))
    .slice(0, LINES_SHOWN)
    .join("\n    ");
}
