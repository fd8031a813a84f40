import { randomUUID } from "node:crypto";
import type { Command, ExitStatus } from "../process/process-group.ts";
import type { Sandbox } from "../process/sandbox.ts";
import type { TurnOutput } from "../runtime/agent-runtime.ts";
import { type OutputStream, Terminal } from "./terminal.ts";

/** Maximum number of open terminals per agent. */
export const MAX_TERMINALS = 64;
/** Default and maximum number of output bytes kept per terminal. */
export const MAX_OUTPUT_BYTES = 1024 * 1024;

/** Receives the events of terminals. */
export type TerminalSink = Pick<TurnOutput, "emit" | "ready">;

/** The agent has reached the maximum number of open terminals. */
export class TooManyTerminalsError extends Error {
  override readonly name = "TooManyTerminalsError";

  constructor() {
    super(`The agent has reached the maximum of ${MAX_TERMINALS} open terminals. Release a terminal first.`);
  }
}

/**
 * Terminals of an agent. Reports their output and exit status in the running turn. If a terminal exits between two turns,
 * its exit status is reported at the start of the next turn.
 */
export class Terminals {
  readonly #sandbox: Pick<Sandbox, "start">;
  readonly #open = new Map<string, Terminal>();
  /** All running terminals, including released ones. */
  readonly #running = new Set<Terminal>();
  #starting = 0;
  #closed = false;
  #output: TerminalSink | null = null;
  /** Terminals whose output was reported, but whose exit status was not. */
  readonly #shown = new Set<string>();
  #unreported: { terminalId: string; exitStatus: ExitStatus }[] = [];

  constructor(sandbox: Pick<Sandbox, "start">) {
    this.#sandbox = sandbox;
  }

  /** Sets the turn that receives events; null if no turn is running. */
  set output(output: TerminalSink | null) {
    this.#output = output;
    if (output === null) return;
    for (const { terminalId, exitStatus } of this.#unreported.splice(0)) this.#report(terminalId, exitStatus);
  }

  /**
   * Runs a command and returns the ID of its terminal.
   *
   * @param outputByteLimit number of bytes to keep from the end of the output
   * @throws TooManyTerminalsError
   * @throws NodeJS.ErrnoException if the command cannot be started
   */
  async create(command: Command, outputByteLimit = MAX_OUTPUT_BYTES): Promise<string> {
    if (this.#open.size + this.#starting >= MAX_TERMINALS) throw new TooManyTerminalsError();
    const terminalId = randomUUID();
    this.#starting++;
    try {
      const terminal = await Terminal.start({
        sandbox: this.#sandbox,
        command,
        outputByteLimit: Math.min(outputByteLimit, MAX_OUTPUT_BYTES),
        onOutput: (stream, data) => this.#print(terminalId, stream, data),
      });
      this.#open.set(terminalId, terminal);
      this.#running.add(terminal);
      if (this.#output !== null) this.#shown.add(terminalId);
      void terminal.completed.then((exitStatus) => {
        this.#running.delete(terminal);
        if (this.#shown.delete(terminalId)) this.#report(terminalId, exitStatus);
      });
      // `killAll` was called while the command was starting.
      if (this.#closed) this.release(terminalId);
    } finally {
      this.#starting--;
    }
    return terminalId;
  }

  /** Terminals whose commands are running. */
  get running(): Terminal[] {
    return [...this.#running];
  }

  /** Returns a terminal that has not been released, or undefined if the ID is unknown. */
  get(terminalId: string): Terminal | undefined {
    return this.#open.get(terminalId);
  }

  /** Releases a terminal and kills its command. Returns false if the ID is unknown. */
  release(terminalId: string): boolean {
    const terminal = this.#open.get(terminalId);
    this.#open.delete(terminalId);
    void terminal?.kill();
    return terminal !== undefined;
  }

  /** Kills all commands, including any started later. Resolves when they have exited and their exit status was reported. */
  async killAll(): Promise<void> {
    this.#closed = true;
    this.#open.clear();
    await Promise.all(
      [...this.#running].map(async (terminal) => {
        await terminal.kill();
        await terminal.completed;
      }),
    );
  }

  async #print(terminalId: string, stream: OutputStream, data: string): Promise<void> {
    const output = this.#output;
    if (output === null) return;
    this.#shown.add(terminalId);
    output.emit({ type: "terminal.stream", terminalId, stream, data });
    await output.ready();
  }

  #report(terminalId: string, exitStatus: ExitStatus): void {
    if (this.#output === null) this.#unreported.push({ terminalId, exitStatus });
    else this.#output.emit(completion(terminalId, exitStatus));
  }
}

function completion(terminalId: string, { exitCode, signal }: ExitStatus): Parameters<TurnOutput["emit"]>[0] {
  return {
    type: "terminal.complete",
    terminalId,
    ...(exitCode === null ? {} : { exitCode }),
    ...(signal === null ? {} : { signal }),
  };
}

/** Adds a tool call to the events of its terminals. */
export function terminalSink(output: Pick<TurnOutput, "emit" | "ready">, toolCallId: string): TerminalSink {
  return {
    emit: (event) => output.emit(event.type === "terminal.stream" || event.type === "terminal.complete" ? { ...event, toolCallId } : event),
    ready: () => output.ready(),
  };
}
