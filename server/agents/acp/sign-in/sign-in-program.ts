import type { Readable } from "node:stream";
import type { AnyMessage, Stream } from "@agentclientprotocol/sdk";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import { SecretValues } from "../../../core/security/secret-values.ts";
import { minimalEnvironment } from "../../process/process-environment.ts";
import type { ExitStatus, RunningProcess } from "../../process/process-group.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import type { SignInContext } from "../../runtime/sign-in-context.ts";
import { describeExit, programFailureMessage } from "../agent-failure.ts";
import { ConfiguredSecrets } from "../program/configured-secrets.ts";
import { LastOutput } from "../program/last-output.ts";
import { classifyLine } from "../program/rpc-message.ts";
import { MAX_STDERR_LINE_UNITS, startProgram } from "../program/run-program.ts";
import { PrintedInstructions } from "./printed-instructions.ts";

/** Maximum length of a line, in UTF-16 units. The rest is dropped. */
const MAX_LINE_UNITS = 1024 * 1024;
/** Maximum time to read remaining output, and to exit after SIGTERM, in ms. */
const EXIT_MS = 1_000;
/** Shorter codes are not removed from the output, because they occur in ordinary text. */
const MIN_CODE_LENGTH = 4;

/** An agent's program during a sign-in. Its pipes carry messages of the protocol, text for a person, or both. */
export class SignInProgram {
  /** The messages. */
  readonly stream: Stream;
  /** Resolves when the program has exited and its output was read. */
  readonly exited: Promise<ExitStatus>;
  readonly #entry: AcpAgent;
  readonly #context: SignInContext;
  readonly #group: RunningProcess;
  readonly #secrets: ConfiguredSecrets;
  readonly #codes: string[] = [];
  readonly #lastOutput = new LastOutput((text) => this.#clean(text));
  readonly #instructions = new PrintedInstructions();
  #showsText = false;
  #incoming: ReadableStreamDefaultController<AnyMessage> | undefined;

  private constructor(entry: AcpAgent, context: SignInContext, group: RunningProcess) {
    this.#entry = entry;
    this.#context = context;
    this.#group = group;
    this.#secrets = new ConfiguredSecrets(entry, process.env);
    const start = (controller: ReadableStreamDefaultController<AnyMessage>) => {
      this.#incoming = controller;
    };
    const cancel = () => {
      this.#incoming = undefined;
    };
    this.stream = {
      readable: new ReadableStream({ start, cancel }),
      writable: new WritableStream({ write: (message) => void group.stdin.write(`${JSON.stringify(message)}\n`) }),
    };
    const read = Promise.all([this.#read(group.stdout), this.#read(group.stderr)]);
    this.exited = group.ended.then(async (status) => {
      await waitAtMost(read, EXIT_MS);
      return status;
    });
    context.readCodes((code) => {
      this.#codes.push(code);
      group.stdin.write(`${code}\n`);
    });
  }

  /**
   * @param env variables in addition to those of the entry
   * @throws AgentError if the program cannot be started
   */
  static async start(entry: AcpAgent, env: Readonly<Record<string, string>>, context: SignInContext): Promise<SignInProgram> {
    const environment = { ...minimalEnvironment(process.env, entry.passEnv), ...entry.env, ...env, ...context.environment };
    return new SignInProgram(entry, context, await startProgram(entry, context.sandbox, context.workspace, environment, context.program));
  }

  /** Starts or stops reporting the link and the instructions that the program prints. */
  set showsText(isShown: boolean) {
    this.#showsText = isShown;
  }

  /** Creates the error for a failed sign-in. @param what a sentence that follows the program's name, or the exit status */
  failure(what: string | ExitStatus): AgentError {
    const problem = typeof what === "string" ? this.#clean(what) : `${describeExit(what)}.`;
    return new AgentError({ code: "AGENT_UNAVAILABLE", message: programFailureMessage(this.#entry.command, problem, this.#lastOutput) });
  }

  async end(): Promise<void> {
    this.#showsText = false;
    await this.#group.end(EXIT_MS);
    await this.#context.sandbox.close();
    this.#group.stdout.destroy();
    this.#group.stderr.destroy();
  }

  async #read(pipe: Readable): Promise<void> {
    let open = "";
    try {
      for await (const chunk of pipe.setEncoding("utf8")) {
        const lines = (open + chunk).split("\n");
        open = (lines.pop() ?? "").slice(0, MAX_LINE_UNITS);
        for (const line of lines) this.#take(line);
        if (!this.#showsText) continue;
        this.#instructions.openLine(open.slice(-MAX_STDERR_LINE_UNITS));
        const { progress } = this.#instructions;
        if (progress !== null) this.#context.report({ ...progress, message: this.#clean(progress.message ?? "") });
      }
    } catch {
      // The pipe was closed.
    }
    this.#take(open);
  }

  #take(line: string): void {
    // A message may follow a prompt or a control sequence in the same line.
    const start = line.indexOf("{");
    const message = start < 0 ? null : classifyLine(line.slice(start).trim());
    if (message !== null && message.kind !== "invalid") {
      this.#incoming?.enqueue(message.raw);
      return;
    }
    const text = line.slice(0, MAX_STDERR_LINE_UNITS);
    // The parameters of a link belong to this attempt only, and explain no failure.
    this.#lastOutput.push(text.replace(/(https?:\/\/[^\s?]*)\?\S*/g, "$1"), performance.now());
    if (this.#showsText) this.#instructions.line(text);
  }

  #clean(text: string): string {
    return this.#secrets.remove(new SecretValues(this.#codes, MIN_CODE_LENGTH).remove(text));
  }
}
