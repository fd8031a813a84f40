import { type ChildProcess, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";

const ENTRY = fileURLToPath(new URL("serve-with-parent.js", import.meta.url));
const LISTENS = /listens on (http:\/\/\S+)/;

export interface GatewayProcessOptions {
  dataDir: string;
  env?: Record<string, string>;
  /** Runs the process by another program, for instance under a resource limit. */
  wrapper?: readonly string[];
}

/** The gateway as a process of its own, as `npm start` runs it. It ends with the test, by its id. */
export class GatewayProcess {
  readonly #options: GatewayProcessOptions;
  #child: ChildProcess | undefined;
  #port = 0;
  readonly #lines = new EventEmitter();
  /** Every line that was written to standard output. */
  readonly output: string[] = [];
  /** Output to standard error. */
  errors = "";

  private constructor(options: GatewayProcessOptions) {
    this.#options = options;
  }

  /** Starts a gateway on a free port, and waits until it serves. */
  static async start(options: GatewayProcessOptions): Promise<GatewayProcess> {
    const gateway = await GatewayProcess.startWithoutEnd(options);
    onTestFinished(() => gateway.kill());
    return gateway;
  }

  /** Like `start`, for several tests. The caller has to kill it. */
  static async startWithoutEnd(options: GatewayProcessOptions): Promise<GatewayProcess> {
    const gateway = new GatewayProcess(options);
    await gateway.restart().catch(async (error: unknown) => {
      await gateway.kill();
      throw error;
    });
    return gateway;
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  get dataDir(): string {
    return this.#options.dataDir;
  }

  get pid(): number {
    return this.#child?.pid ?? 0;
  }

  /** Starts the process again, on the port that it had. */
  async restart(): Promise<void> {
    const { dataDir, env = {}, wrapper = [] } = this.#options;
    const [command = process.execPath, ...args] = [...wrapper, process.execPath, ENTRY];
    const child = spawn(command, args, {
      env: { PATH: process.env["PATH"], HOME: process.env["HOME"], PORT: String(this.#port), DATA_DIR: dataDir, ...env },
      stdio: ["pipe", "pipe", "pipe"],
    });
    this.#child = child;
    child.stderr?.on("data", (chunk) => {
      this.errors += String(chunk);
    });
    const listening = Promise.withResolvers<string>();
    createInterface({ input: child.stdout as NonNullable<typeof child.stdout> }).on("line", (line) => {
      this.output.push(line);
      this.#lines.emit("line");
      const address = LISTENS.exec(line)?.[1];
      if (address !== undefined) listening.resolve(address);
    });
    child.once("exit", (code, signal) => {
      listening.reject(new Error(`The gateway ended with ${code ?? signal}:\n${this.errors || (this.output.at(-1) ?? "")}`));
    });
    this.#port = Number(new URL(await listening.promise).port);
  }

  /** Lets the gateway replace itself, and waits until it listens again. */
  async replace(): Promise<void> {
    const addresses = () => this.output.flatMap((line) => LISTENS.exec(line)?.[1] ?? []);
    const before = addresses().length;
    this.#child?.kill("SIGUSR2");
    while (addresses().length === before) await once(this.#lines, "line");
    this.#port = Number(new URL(addresses().at(-1) ?? "").port);
  }

  /** Sends a signal, and waits until the process has ended. Returns its exit code, or the signal that ended it. */
  async end(signal: NodeJS.Signals): Promise<number | string> {
    if (!this.hasEnded) this.#child?.kill(signal);
    return this.ended();
  }

  /** Waits until the process has ended. Returns its exit code, or the signal that ended it. */
  async ended(): Promise<number | string> {
    const child = this.#child;
    if (child !== undefined && !this.hasEnded) await once(child, "exit");
    return child?.exitCode ?? child?.signalCode ?? 0;
  }

  get hasEnded(): boolean {
    return this.#child === undefined || this.#child.exitCode !== null || this.#child.signalCode !== null;
  }

  /** Ends the process at once. */
  async kill(): Promise<void> {
    await this.end("SIGKILL");
  }
}
