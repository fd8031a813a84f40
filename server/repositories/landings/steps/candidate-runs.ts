import { withoutEscapes } from "../../../core/util/text.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import type { TestRunResult } from "../../test-runs/test-run.ts";
import { MAX_OUTPUT_LENGTH, withoutMiddle } from "../../test-runs/verdicts/feedback-prompt.ts";
import { failedNames } from "../../test-runs/verdicts/verdict-tasks.ts";
import type { Note } from "../landing-machine.ts";
import { Hold } from "./step.ts";

export interface Failure {
  /** End of a sentence, with the names of the failed tests or the time limit. */
  readonly detail: string;
  readonly output: string;
  /** The failure, for people. */
  readonly text: string;
}

/** The last run of a tree. `failure` is set if the tests have failed twice. */
export interface TestOutcome {
  readonly run: TestRunResult;
  readonly failure?: Failure;
  /** The first run, if it has failed and the second one has passed. */
  readonly flaky?: { readonly run: TestRunResult; readonly detail: string };
}

type RunTests = (code: string, tests: string) => Promise<TestRunResult>;

/** The test runs of one step of a landing. All methods throw a `Hold` with the cause if a run gives no result. */
export class CandidateRuns {
  readonly notes: Note[] = [];
  readonly #tenantId: string;
  readonly #run: RunTests;

  constructor(tenantId: string, run: RunTests) {
    this.#tenantId = tenantId;
    this.#run = run;
  }

  /** Runs the tests of one tree on the code of another, and repeats a failed run once. @param summary begins the note of a failure */
  async test(summary: string, code: string, tests = code): Promise<TestOutcome> {
    const first = await this.once(code, tests);
    if (first.status === "passed") return { run: first };
    const run = await this.once(code, tests);
    if (run.status !== "passed") return { run, failure: await this.#note("failed", summary, run) };
    const { detail } = await this.#note("flaky", "Tests failed once, and passed when they were repeated", first);
    return { run, flaky: { run: first, detail } };
  }

  /** Returns a run that has passed, failed or timed out. One without a result gets a second attempt, unless the disk is full. */
  async once(code: string, tests = code): Promise<TestRunResult> {
    const first = await this.#run(code, tests);
    const run = first.status === "error" && first.cause !== "disk_full" ? await this.#run(code, tests) : first;
    if (run.status !== "error") return run;
    const message = run.message ?? "The test command did not run.";
    if (run.output !== "") this.notes.push({ kind: "failed", text: message, output: shownOutput(run) });
    throw new Hold(run.cause ?? "not_run", message);
  }

  async #note(kind: Note["kind"], summary: string, run: TestRunResult): Promise<Failure> {
    const names = run.status === "failed" ? await failedNames(this.#tenantId, run) : [];
    const reason = run.status === "failed" ? "" : (run.message ?? "");
    const detail = names.length > 0 ? `: ${abbreviatedPaths(names.map((name) => `"${name}"`))}.` : `. ${reason}`.trimEnd();
    const [text, output] = [summary + detail, shownOutput(run)];
    this.notes.push({ kind, text, output });
    return { detail, text, output };
  }
}

function shownOutput({ output }: TestRunResult): string {
  return withoutMiddle(withoutEscapes(output), MAX_OUTPUT_LENGTH);
}
