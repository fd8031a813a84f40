import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ScreenUpdate } from "../../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import { LineSplitter } from "../../../../packages/streams/line-splitter.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import type { Isolation } from "../../process/isolation.ts";
import { OutputThrottle } from "../../process/output-flow.ts";
import { OutputTail } from "../../process/output-tail.ts";
import type { Environment } from "../../process/process-environment.ts";
import type { RunningProcess } from "../../process/process-group.ts";
import type { Sandbox } from "../../process/sandbox.ts";
import { PTY_PROGRAM, type PtyLibraries, ptyLibraries, RUNNER_OPTIONS } from "./program-paths.ts";

/** Time in ms for the program to open its terminal, and to exit. */
const START_MS = 15_000;
const END_MS = 1_500;
/** Time in ms for the program to report whether its shell is at the prompt. */
const PROBE_MS = 5_000;
const STDERR_BYTES = 2048;
/** Room for the other fields of an event, in bytes. */
const EVENT_FIELDS_BYTES = 1024;
/** Upper bound of a size that the program reports. */
const MAX_SIZE = 1000;
const PTY_LIMITS = {
  scrollback: LIMITS.processScrollback,
  snapshotBytes: LIMITS.eventBytes - 2 * EVENT_FIELDS_BYTES,
  inputBytes: LIMITS.processInputBytes,
  outputRate: LIMITS.processOutputRate,
};

type Size = Pick<ScreenUpdate, "columns" | "rows">;

/** The argument of `pty-program.mjs`. */
export interface PtySettings extends Size {
  readonly libraries: PtyLibraries;
  /** Undefined for an interactive shell. */
  readonly command: string | undefined;
  /** A line that the screen shows before the output of the program. */
  readonly banner?: string | undefined;
  readonly limits: typeof PTY_LIMITS;
}

export interface PtyOptions extends Size, Pick<PtySettings, "command" | "banner"> {
  readonly sandbox: Pick<Sandbox, "start">;
  readonly isolation: Isolation | undefined;
  readonly cwd: string;
  readonly env: Environment;
  /** Receives output and snapshots. No more is read until the result has resolved. */
  readonly onUpdate: (update: ScreenUpdate) => Promise<void>;
  /** Runs before the exit is reported. */
  readonly onExit?: () => Promise<void>;
  readonly warn: (message: string, detail: unknown) => void;
}

/** A shell or command on a terminal in a sandbox. Other programs can tamper with that terminal, so its messages are checked. */
export class PtyProcess {
  /** Resolves with the exit code after the last update; with null if the terminal was killed. */
  readonly exited: Promise<number | null>;
  readonly #program: RunningProcess;
  readonly #onUpdate: PtyOptions["onUpdate"];
  readonly #opened = Promise.withResolvers<boolean>();
  #snapshot: ScreenUpdate | undefined;
  #probe: PromiseWithResolvers<boolean> | undefined;
  #isFull = false;
  #hasExited = false;

  private constructor(program: RunningProcess, onUpdate: PtyOptions["onUpdate"], onExit: PtyOptions["onExit"]) {
    this.#program = program;
    this.#onUpdate = onUpdate;
    const reading = this.#read().catch(() => program.kill().catch(() => undefined));
    this.exited = program.ended.then(async ({ exitCode }) => {
      await waitAtMost(reading, END_MS);
      program.stdout.destroy();
      this.#hasExited = true;
      this.#opened.resolve(false);
      // For those who have asked too late.
      this.requestSnapshot();
      await onExit?.().catch(() => undefined);
      return exitCode;
    });
  }

  /** @throws GatewayError AGENT_UNAVAILABLE; AgentError if the sandbox cannot be opened */
  static async start(options: PtyOptions): Promise<PtyProcess> {
    const { sandbox, isolation, cwd, env, command, banner, columns, rows, onUpdate, onExit, warn } = options;
    const libraries = ptyLibraries();
    if (libraries === null) throw unavailable("The package @lydell/node-pty is not installed for the gateway's platform.");
    const settings: PtySettings = { libraries, command, banner, columns, rows, limits: PTY_LIMITS };
    // A container has its own Node.js, which is that of the runner.
    const node = isolation?.launcher.kind === "command" ? "/proc/self/exe" : process.execPath;
    const args = [...RUNNER_OPTIONS, PTY_PROGRAM, JSON.stringify(settings)];
    const program = await sandbox.start({ command: node, args, cwd, env, shell: false });
    const stderr = new OutputTail(STDERR_BYTES);
    program.stderr.setEncoding("utf8").on("data", (text: string) => {
      stderr.push(text);
      if (stderr.read().truncated) program.stderr.pause();
    });
    const pty = new PtyProcess(program, onUpdate, onExit);
    if (await waitAtMost(pty.#opened.promise, START_MS)) return pty;
    await pty.end();
    warn("opening a terminal failed", stderr.read().text);
    throw unavailable("The operator finds the cause in the gateway's log.");
  }

  /** @throws GatewayError INVALID_STATE */
  write(input: string): void {
    if (this.#isFull) throw notReading();
    this.#send({ input });
  }

  /** @throws GatewayError INVALID_STATE */
  resize({ columns, rows }: Size): void {
    this.#send({ columns, rows });
  }

  /** Asks for an update with `snapshot`. After the exit, that is the last screen. */
  requestSnapshot(): void {
    if (!this.#hasExited) this.#program.stdin.write("{}\n");
    else if (this.#snapshot !== undefined) void this.#onUpdate(this.#snapshot);
  }

  /** ID in the sandbox of the parent of the shell or command. */
  get pid(): number {
    return this.#program.pid;
  }

  /** Whether it is an interactive shell that waits for a command. False if the terminal does not respond. */
  async isAtPrompt(): Promise<boolean> {
    if (this.#probe === undefined) this.#program.stdin.write('{"probe":true}\n');
    this.#probe ??= Promise.withResolvers();
    return (await waitAtMost(this.#probe.promise, PROBE_MS)) === true;
  }

  /** Closes the terminal. Resolves when it has exited. */
  async end(): Promise<void> {
    // Rejects if the sandbox ends meanwhile.
    await this.#program.end(END_MS).catch(() => undefined);
    await this.exited;
  }

  #send(message: object): void {
    if (this.#hasExited) throw new GatewayError("INVALID_STATE", "The process has exited.");
    if (this.#program.stdin.writableLength > LIMITS.processInputBytes) throw notReading();
    this.#program.stdin.write(`${JSON.stringify(message)}\n`);
  }

  async #read(): Promise<void> {
    const limit = LIMITS.eventBytes - EVENT_FIELDS_BYTES;
    const lines = new LineSplitter(limit);
    const throttle = new OutputThrottle();
    for await (const chunk of this.#program.stdout as AsyncIterable<Buffer>) {
      for (const line of lines.push(chunk)) {
        if (line === null) throw new Error(`Line exceeds the maximum size of ${limit} bytes.`);
        await this.#receive(parsedRecord(line.toString()) ?? {});
      }
      await throttle.read(chunk.length);
    }
  }

  #receive({ data, columns, rows, snapshot, isFull, isAtPrompt }: Readonly<Record<string, unknown>>): Promise<void> | undefined {
    if (typeof isAtPrompt === "boolean") {
      this.#probe?.resolve(isAtPrompt);
      this.#probe = undefined;
      return undefined;
    }
    if (typeof isFull === "boolean") {
      this.#isFull = isFull;
      return undefined;
    }
    if (typeof data !== "string" || !isSize(columns) || !isSize(rows)) throw new Error("The terminal has sent an invalid message.");
    const update = { data: data.toWellFormed(), columns, rows, ...(snapshot === true && { snapshot }) };
    if (update.snapshot) this.#snapshot = update;
    this.#opened.resolve(true);
    return this.#onUpdate(update);
  }
}

function isSize(value: unknown): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= 1 && value <= MAX_SIZE;
}

function notReading(): GatewayError {
  return new GatewayError("INVALID_STATE", `The process has not read the last ${LIMITS.processInputBytes} bytes of its input.`);
}

function unavailable(reason: string): GatewayError {
  return new GatewayError("AGENT_UNAVAILABLE", `The terminal could not be opened. ${reason}`);
}
