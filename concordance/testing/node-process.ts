import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { freePort } from "../../scripts/test/free-port.ts";
import { ALLOCATOR, HEAP_FLAGS } from "../config/memory.ts";

/** Without `main.ts`, which would start Node.js a second time. */
const ENTRY = fileURLToPath(new URL("../serve.js", import.meta.url));
const LISTENS = /listens on (https?:\/\/\S+)/;

export interface NodeProcessOptions {
  readonly dataDir: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Wraps the process in another program, for example to set a resource limit. */
  readonly wrapper?: readonly string[];
}

/** A node in a separate process, started like by an operator. The caller must `end` it. */
export class NodeProcess {
  readonly #options: NodeProcessOptions;
  #child: ChildProcess | undefined;
  #port = 0;
  /** Output on standard error, which is the log. */
  errors = "";

  constructor(options: NodeProcessOptions) {
    this.#options = options;
  }

  /** Starts a node on a free port and waits until it serves. */
  static async start(options: NodeProcessOptions): Promise<NodeProcess> {
    const node = new NodeProcess(options);
    await node.start();
    return node;
  }

  /** `host:port` */
  get address(): string {
    return `127.0.0.1:${this.#port}`;
  }

  get url(): string {
    return `http://${this.address}`;
  }

  get dataDir(): string {
    return this.#options.dataDir;
  }

  get pid(): number {
    return this.#child?.pid ?? 0;
  }

  get isUp(): boolean {
    return this.#child !== undefined && this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /**
   * Starts the process on its previous port or a free one, with additional arguments.
   *
   * @throws Error with its output if it exits instead of serving
   */
  async start(...more: readonly string[]): Promise<void> {
    const { dataDir, args = [], env = {}, wrapper = [] } = this.#options;
    this.#port ||= await freePort();
    const [command = process.execPath, ...before] = [...wrapper, process.execPath, ...HEAP_FLAGS, ENTRY];
    const child = spawn(command, [...before, "--listen", this.address, "--data-dir", dataDir, "--until-stdin-ends", ...args, ...more], {
      env: { ...ALLOCATOR, PATH: process.env["PATH"], HOME: process.env["HOME"], ...env },
      stdio: ["pipe", "pipe", "pipe"],
    });
    this.#child = child;
    child.stderr?.on("data", (chunk) => {
      this.errors += String(chunk);
    });
    const listening = Promise.withResolvers<string>();
    createInterface({ input: child.stdout as NonNullable<typeof child.stdout> }).on("line", (line) => {
      const address = LISTENS.exec(line)?.[1];
      if (address !== undefined) listening.resolve(address);
    });
    child.once("close", (code, signal) => listening.reject(new Error(`The node exited with ${code ?? signal}:\n${this.errors}`)));
    this.#port = Number(new URL(await listening.promise).port);
  }

  /** Sends a signal without waiting. */
  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  /** Sends a signal and waits for the exit. Returns the exit code, or the signal that ended the process. */
  async end(signal: NodeJS.Signals): Promise<number | string> {
    const child = this.#child;
    if (child === undefined || !this.isUp) return child?.exitCode ?? child?.signalCode ?? 0;
    const ended = once(child, "exit");
    child.kill(signal);
    const [code, by] = (await ended) as [number | null, string | null];
    return code ?? by ?? 0;
  }

  /** Kills the process, even if it is stopped. */
  async kill(): Promise<void> {
    await this.end("SIGKILL");
  }
}
