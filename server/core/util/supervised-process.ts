import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { Backoff } from "../../../packages/async/backoff.ts";

export interface SupervisedProcessOptions {
  /** Starts the process. Called again after each exit. */
  readonly start: () => ChildProcess;
  /** Called before a restart with the exit code, the signal, or the reason why the process could not start. */
  readonly onExit: (how: number | string) => void;
}

/** Delays before a restart. */
const BACKOFF = { firstMs: 50, maxMs: 5000 };
/** Uptime after which a start counts as successful, in ms. */
const SETTLED_MS = 10_000;
/** Time limit for a graceful shutdown, in ms. The process is killed afterwards. */
const END_MS = 3000;

/** Child process that is restarted whenever it exits, with backoff. */
export class SupervisedProcess {
  readonly #options: SupervisedProcessOptions;
  readonly #closing = new AbortController();
  readonly #over: Promise<void>;
  #child: ChildProcess | null = null;
  #hasFailed = false;

  /** Starts the process. */
  constructor(options: SupervisedProcessOptions) {
    this.#options = options;
    this.#over = this.#run();
  }

  /** Whether the process has exited by itself. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** The running process; null while there is none. */
  get child(): ChildProcess | null {
    return this.#child;
  }

  /** Aborted when the process is to end permanently. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Shuts the process down, or kills it after a time limit. Resolves when it has exited. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.#child?.kill("SIGTERM");
    const force = setTimeout(() => this.#child?.kill("SIGKILL"), END_MS);
    await this.#over;
    clearTimeout(force);
  }

  async #run(): Promise<void> {
    const { signal } = this.#closing;
    const backoff = new Backoff(BACKOFF);
    while (!signal.aborted) {
      const began = performance.now();
      const how = await this.#live();
      if (signal.aborted) return;
      this.#hasFailed = true;
      if (performance.now() - began > SETTLED_MS) backoff.reset();
      this.#options.onExit(how);
      await backoff.wait({ signal, ref: false }).catch(() => undefined);
    }
  }

  /** Runs the process. Resolves when it has exited, and its output was read. */
  async #live(): Promise<number | string> {
    const child = this.#options.start();
    this.#child = child;
    try {
      const [code, by] = (await once(child, "close")) as [number | null, string | null];
      return code ?? by ?? 0;
    } catch (error) {
      return (error as Error).message;
    } finally {
      this.#child = null;
    }
  }
}
