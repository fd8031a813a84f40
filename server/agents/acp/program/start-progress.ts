import type { AgentContext } from "../../runtime/agent-runtime.ts";
import type { LastOutput } from "./last-output.ts";

/** Minimum interval between reports, in ms. */
const PACE_MS = 1_000;
/** Reports become less frequent over time: their interval is the elapsed time divided by this number. */
const SHARE = 20;
/** Factor by which reports are less frequent if the program writes nothing. */
const SILENT_FACTOR = 10;
/** Maximum length of the output in a report, in UTF-16 units. */
const OUTPUT_UNITS = 300;

/** Reports the output of an agent's program while the agent starts, until `stop` is called. */
export class StartProgress {
  readonly #lastOutput: LastOutput;
  readonly #report: AgentContext["starting"];
  readonly #startedAt = performance.now();
  #reportedAt = this.#startedAt;
  #timer: NodeJS.Timeout | undefined;

  constructor(lastOutput: LastOutput, report: AgentContext["starting"]) {
    this.#lastOutput = lastOutput;
    this.#report = report;
    this.#wait();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #wait(): void {
    this.#timer = setTimeout(
      () => {
        this.#look(performance.now());
        this.#wait();
      },
      pauseAfter(performance.now() - this.#startedAt),
    );
  }

  #look(now: number): void {
    const elapsed = now - this.#startedAt;
    const output = this.#lastOutput.summarize(OUTPUT_UNITS, this.#reportedAt);
    if (output === "" && now - this.#reportedAt < SILENT_FACTOR * pauseAfter(elapsed)) return;
    this.#reportedAt = now;
    this.#report(Math.round(elapsed), output === "" ? undefined : output);
  }
}

/** Returns the interval until the next check, in ms. */
function pauseAfter(elapsedMs: number): number {
  return Math.max(PACE_MS, elapsedMs / SHARE);
}
