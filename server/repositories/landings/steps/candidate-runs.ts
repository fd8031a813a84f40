import { withoutEscapes } from "../../../core/util/text.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { reportsUnreachable } from "../../test-runs/run-trouble.ts";
import type { TestRunResult } from "../../test-runs/test-run.ts";
import type { EndedRun } from "../../test-runs/test-worker.ts";
import { MAX_OUTPUT_LENGTH, withoutMiddle } from "../../test-runs/verdicts/feedback-prompt.ts";
import { failedNames } from "../../test-runs/verdicts/verdict-tasks.ts";
import type { Note } from "../landing-events.ts";
import { candidateOf } from "../stored-landing.ts";
import { TestMemory, type TreeResult } from "../test-memory.ts";
import { Delay, Hold, type Step } from "./step.ts";

const NOT_RUN = "The test command did not run.";
/** Minimum duration in ms for which a further run of a step gets its own estimate. Renewing a shorter one would keep promising the end. */
const MIN_RENEWED_MS = 120_000;

/** The parts of a step that any worker has. */
export type TestStep = Pick<Step, "parts" | "key" | "landing">;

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
  /** Whether all of its runs are from earlier steps. */
  readonly isRemembered: boolean;
  /** The first run, if it has failed and the second one has passed. */
  readonly flaky?: { readonly run: TestRunResult; readonly detail: string };
}

type RunTests = (code: string, tests: string) => Promise<EndedRun>;

/** The test runs of one step of a landing. It repeats none whose result is remembered. */
export class CandidateRuns {
  readonly notes: Note[] = [];
  readonly #step: TestStep;
  readonly #tenantId: string;
  readonly #run: RunTests;
  readonly #memory: TestMemory;
  #hasEstimate = false;

  constructor(step: TestStep, run: RunTests) {
    this.#step = step;
    this.#tenantId = step.key.tenantId;
    this.#run = run;
    this.#memory = new TestMemory(step.parts, this.#tenantId, step.landing, candidateOf(step.landing));
  }

  /**
   * Runs the tests of one tree on the code of another, and repeats a failed run once.
   *
   * @param summary begins the note of a failure
   * @throws Hold with the cause if a run gives no result
   */
  async test(summary: string, code: string, tests = code): Promise<TestOutcome> {
    const known = await this.#knownResult(code, tests);
    let result = known ?? (await this.#conclude(code, tests, undefined));
    if (result.failures === 1) result = await this.#conclude(code, tests, result);
    const [{ run, flaky }, isRemembered] = [result, result === known];
    if (run.status !== "passed") return { run, failure: await this.#note("failed", summary, run), isRemembered };
    if (flaky === undefined) return { run, isRemembered };
    const { detail } = await this.#note("flaky", "Tests failed once, and passed when they were repeated", flaky);
    return { run, flaky: { run: flaky, detail }, isRemembered };
  }

  /** Returns a run that has passed, failed or timed out. @throws Hold with the cause if there is none */
  async once(tree: string): Promise<TestRunResult> {
    return ((await this.#knownResult(tree, tree)) ?? (await this.#conclude(tree, tree, undefined))).run;
  }

  /** Earlier failures of the work do not count after a person has asked again. Those of the base are repeated on their own schedule. */
  async known(code: string, tests = code): Promise<TreeResult | undefined> {
    const { landing } = this.#step;
    return code === tests ? this.#memory.read(code, code === candidateOf(landing).baseTree ? 0 : landing.askedAt) : undefined;
  }

  /** Runs the tests now. The run may have no result. @throws Delay if the cause is outside of the files */
  async attempt(code: string, tests = code, before?: TreeResult): Promise<TreeResult> {
    const { parts, key } = this.#step;
    const [expectedMs, startedAt] = [await this.#memory.lastDuration(), parts.now()];
    if (expectedMs !== undefined && (!this.#hasEstimate || expectedMs >= MIN_RENEWED_MS)) {
      this.#hasEstimate = true;
      await parts.store.apply(key, { type: "run_started", expectedMs });
    }
    const run = await this.#run(code, tests);
    if (run.cause === "disk_full") throw new Delay("disk_full", "The gateway's disk is full, so the tests cannot run.");
    if (run.cause === "setup_failed" && reportsUnreachable(run.output)) {
      this.#noteOutput(run);
      throw new Delay("setup_failed", "The set-up command cannot reach a server, such as a package registry.");
    }
    const result = run.status === "passed" ? { run, failures: 0, flaky: before?.run } : { run, failures: (before?.failures ?? 0) + 1 };
    if (code === tests) await this.#memory.save(code, result, parts.now() - startedAt);
    return result;
  }

  /** A remembered run without a result only serves to halve a batch. */
  async #knownResult(code: string, tests: string): Promise<TreeResult | undefined> {
    const known = await this.known(code, tests);
    return known?.run.status === "error" ? undefined : known;
  }

  /** A run without a result gets a second attempt. */
  async #conclude(code: string, tests: string, before: TreeResult | undefined): Promise<TreeResult> {
    const first = await this.attempt(code, tests, before);
    const result = first.run.status === "error" ? await this.attempt(code, tests, before) : first;
    if (result.run.status !== "error") return result;
    this.#noteOutput(result.run);
    throw new Hold(result.run.cause ?? "not_run", result.run.message ?? NOT_RUN);
  }

  #noteOutput(run: TestRunResult): void {
    if (run.output !== "") this.notes.push({ kind: "failed", text: run.message ?? NOT_RUN, output: shownOutput(run) });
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
