import type { Readable } from "node:stream";
import { StringDecoder } from "node:string_decoder";
import { Backpressure, OutputThrottle } from "../process/output-flow.ts";
import { OutputTail } from "../process/output-tail.ts";
import type { Command, ExitStatus, RunningProcess } from "../process/process-group.ts";
import type { Sandbox } from "../process/sandbox.ts";

export type OutputStream = "stdout" | "stderr";

export interface TerminalOptions {
  readonly sandbox: Pick<Sandbox, "start">;
  readonly command: Command;
  /** Number of bytes to keep from the end of the output. */
  readonly outputByteLimit: number;
  /** Called with each piece of output. Reading continues when the promise resolves, or when the command has exited. */
  readonly onOutput: (stream: OutputStream, data: string) => Promise<void>;
}

/** A running command and the end of its output. */
export class Terminal {
  /** Resolves when the command has exited and its output has been passed to `onOutput`. */
  readonly completed: Promise<ExitStatus>;
  readonly #group: RunningProcess;
  readonly #tail: OutputTail;
  readonly #backpressure = new Backpressure();
  #exitStatus: ExitStatus | null = null;

  private constructor(group: RunningProcess, { outputByteLimit, onOutput }: TerminalOptions) {
    this.#group = group;
    this.#tail = new OutputTail(outputByteLimit);
    const throttle = new OutputThrottle();
    const read = Promise.all([
      this.#read(group.stdout, throttle, (data) => onOutput("stdout", data)),
      this.#read(group.stderr, throttle, (data) => onOutput("stderr", data)),
    ]);
    this.completed = this.#complete(read);
  }

  /**
   * Starts a command without input.
   *
   * @throws NodeJS.ErrnoException if it cannot be started
   */
  static async start(options: TerminalOptions): Promise<Terminal> {
    const group = await options.sandbox.start(options.command);
    group.stdin.end();
    return new Terminal(group, options);
  }

  /** Process ID, which is also the ID of the process group. */
  get pid(): number {
    return this.#group.pid;
  }

  /** Exit status of the command; null while it is running. */
  get exitStatus(): ExitStatus | null {
    return this.#exitStatus;
  }

  /** Returns the end of the output so far. */
  output(): { text: string; truncated: boolean } {
    return this.#tail.read();
  }

  /** Kills the command and all processes of its group. Resolves when they have exited. */
  async kill(): Promise<void> {
    await this.#group.kill();
  }

  async #read(source: Readable, throttle: OutputThrottle, hand: (data: string) => Promise<void>): Promise<void> {
    const decoder = new StringDecoder("utf8");
    const take = async (data: string) => {
      if (data === "") return;
      this.#tail.push(data);
      await hand(data);
    };
    try {
      for await (const chunk of source as AsyncIterable<Buffer>) {
        const ready = take(decoder.write(chunk)).then(() => throttle.read(chunk.length));
        await this.#backpressure.pause(chunk.length, ready);
      }
      take(decoder.end()).catch(() => undefined);
    } catch {
      // The pipe was closed. Keep the output received so far.
    }
  }

  async #complete(read: Promise<unknown>): Promise<ExitStatus> {
    const exitStatus = await this.#group.ended;
    await this.#backpressure.drain(read);
    this.#group.stdout.destroy();
    this.#group.stderr.destroy();
    this.#exitStatus = exitStatus;
    return exitStatus;
  }
}
