import { setTimeout as delay } from "node:timers/promises";
import type { RunningProcess } from "../../process/process-group.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import type { TurnFailure } from "../../runtime/turn-outcome.ts";
import { explainExit, programFailureMessage } from "../agent-failure.ts";
import type { AgentStream } from "./agent-stream.ts";
import { LastOutput } from "./last-output.ts";
import { readStderr } from "./run-program.ts";

/** Time limits of a graceful shutdown in ms: to exit after standard input was closed, and to exit after SIGTERM. */
const EXIT_MS = 2_000;
const TERM_MS = 2_000;
/** Maximum time to read remaining standard error, in ms. Processes left behind by the agent may keep it open. */
const STDERR_MS = 1_000;

interface AgentProcessOptions {
  readonly group: RunningProcess;
  /** The configured program. */
  readonly command: string;
  readonly isolation: AgentContext["launchSettings"]["isolation"];
  /** Removes secrets from a text. */
  readonly clean: (text: string) => string;
  /** Gets each line of standard error. Returns whether it may explain a failure. */
  readonly onErrorLine: (line: string) => boolean;
}

/** The end of the process of an agent. */
interface ProcessEnd {
  /** The failure that has broken its stream; null if there was none. */
  readonly broken: TurnFailure | null;
  /** Null if it had to be killed. */
  readonly status: Awaited<RunningProcess["ended"]> | null;
}

/** Ends the process of an agent, waits for its end, and explains that with its last output. */
export class AgentProcess {
  readonly lastOutput: LastOutput;
  /** Whether the gateway is shutting the agent down. Its exit is then no failure, and nobody waits for its output. */
  isShuttingDown = false;
  readonly #options: AgentProcessOptions;
  readonly #stderrRead: Promise<void>;

  constructor(options: AgentProcessOptions) {
    this.#options = options;
    this.lastOutput = new LastOutput(options.clean);
    this.#stderrRead = readStderr(options.group.stderr, (line) => {
      if (options.onErrorLine(line)) this.lastOutput.push(line, performance.now());
    });
  }

  /** Closes the standard input, and sends signals unless `exited` resolves soon. */
  async end(exited: Promise<unknown>): Promise<void> {
    const { group } = this.#options;
    group.stdin.end();
    await Promise.race([exited, delay(EXIT_MS, undefined, { ref: false })]);
    await group.end(TERM_MS);
  }

  kill(): Promise<void> {
    return this.#options.group.kill();
  }

  /** Waits until the process has exited, and its messages are handled. */
  async whenEnded(stream: AgentStream): Promise<ProcessEnd> {
    const { group } = this.#options;
    const broken = await Promise.race([stream.finished, group.ended.then(() => null)]);
    if (broken !== null) await group.kill();
    // An agent that has closed its output cannot communicate any more. Kill it if it does not exit.
    const status = await Promise.race([group.ended, delay(EXIT_MS, null, { ref: false })]);
    if (status === null) await group.kill();
    if (this.isShuttingDown) await Promise.race([stream.finished, delay(0, null, { ref: false })]);
    else await stream.backpressure.drain(stream.finished);
    return { broken: broken?.failure ?? null, status };
  }

  /** Reads the rest of standard error, and closes the output of a process that has ended. */
  async closeOutput(): Promise<void> {
    const { stdout, stderr } = this.#options.group;
    await Promise.race([this.#stderrRead, delay(this.isShuttingDown ? 0 : STDERR_MS, null, { ref: false })]);
    stdout.destroy();
    stderr.destroy();
  }

  /** Returns null if the end is no failure. @param isPrompted whether the agent still has to answer a prompt */
  failureOf({ broken, status }: ProcessEnd, isPrompted: boolean): TurnFailure | null {
    if (this.isShuttingDown) return null;
    if (broken !== null) return broken;
    if (status?.exitCode === 0 && !isPrompted) return null;
    const what = status === null ? "closed its standard output." : explainExit(status, this.#options.isolation);
    return { code: "AGENT_FAILED", message: this.explain(what) };
  }

  /** Returns a message about the program that quotes its last output. */
  explain(what: string): string {
    return programFailureMessage(this.#options.command, what, this.lastOutput);
  }
}
