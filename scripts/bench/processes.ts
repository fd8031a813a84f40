import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { withTimeout } from "../../packages/async/timeout.ts";

const PROGRAMS = fileURLToPath(new URL("programs/", import.meta.url));
const IDLE_PROCESSES = 400;

const started = new Set<ChildProcess>();

/** Kills a process if the measurement fails. */
export function killAfterFailure(child: ChildProcess): void {
  started.add(child);
  child.once("exit", () => started.delete(child));
}

/** Sends a signal to a process, unless it has exited, and waits for its exit. */
export async function endProcess(child: ChildProcess, signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
  if (child.kill(signal)) await once(child, "exit");
}

/** A program started for a measurement. It writes JSON values to standard output, one per line. */
export class Program {
  readonly child: ChildProcess;
  readonly #lines: unknown[] = [];
  readonly #waiting: PromiseWithResolvers<unknown>[] = [];
  #ended = false;

  private constructor(child: ChildProcess) {
    this.child = child;
    createInterface({ input: child.stdout as NonNullable<typeof child.stdout> }).on("line", (line) => {
      if (!line.startsWith("{")) return;
      const value: unknown = JSON.parse(line);
      const waiting = this.#waiting.shift();
      if (waiting === undefined) this.#lines.push(value);
      else waiting.resolve(value);
    });
    child.once("exit", (code, signal) => {
      this.#ended = true;
      for (const { reject } of this.#waiting.splice(0)) reject(new Error(`${child.spawnargs.at(-1)} exited with ${code ?? signal}.`));
    });
  }

  /** Starts a program with Node or another runtime. @param name relative to `programs/` */
  static start(name: string, args: readonly (string | number)[] = [], runtime: readonly string[] = [process.execPath]): Program {
    const path = resolve(PROGRAMS, name);
    const [command = process.execPath, ...options] = runtime;
    const child = spawn(command, [...options, path, ...args.map(String)], { stdio: ["pipe", "pipe", "inherit"] });
    killAfterFailure(child);
    return new Program(child);
  }

  /**
   * Returns the next value written by the program.
   *
   * @throws Error if it exits instead
   */
  async next<T>(): Promise<T> {
    const line = this.#lines.shift();
    if (line !== undefined) return line as T;
    if (this.#ended) throw new Error("The program has exited.");
    const waiting = Promise.withResolvers<unknown>();
    this.#waiting.push(waiting);
    return (await waiting.promise) as T;
  }

  /** Writes a value to the program's standard input. */
  send(value: unknown): void {
    this.child.stdin?.write(`${JSON.stringify(value)}\n`);
  }

  /** Kills the program. */
  end(): Promise<void> {
    return endProcess(this.child);
  }
}

/**
 * Runs a function with a temporary folder, which is removed afterwards.
 *
 * @param limitMs maximum duration; the rows of the benchmark get theirs from `runRow`
 * @throws Error if the function takes longer than that
 */
export async function inTemporaryFolder<T>(run: (folder: string) => Promise<T>, limitMs?: number): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), "diminuendo-bench-"));
  try {
    if (limitMs === undefined) return await run(folder);
    return await withTimeout(run(folder), limitMs, () => new Error(`The measurement did not end within ${limitMs / 60_000} minutes.`));
  } catch (error) {
    for (const child of started) child.kill("SIGKILL");
    throw error;
  } finally {
    // Several times as fast as `rm` for large checkouts.
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Starts idle processes, as on a developer's machine. They exit with this process, because their input then closes. */
export async function startIdleProcesses(): Promise<void> {
  const script = `exec 3<&0; for count in $(seq ${IDLE_PROCESSES}); do cat <&3 >/dev/null 2>&1 & done; echo; exec >&-; wait`;
  const shell = spawn("sh", ["-c", script], { env: { PATH: process.env["PATH"] }, stdio: ["pipe", "pipe", "inherit"] });
  if ((await text(shell.stdout)) === "") throw new Error(`Cannot start ${IDLE_PROCESSES} idle processes.`);
  shell.unref();
  (shell.stdin as Socket).unref();
}

/** Returns the resident memory of a process. Only on Linux. */
export function residentKiB(pid: number): number {
  return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]);
}
