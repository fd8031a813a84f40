import type { ChildProcess } from "node:child_process";
import type { Readable, Writable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { whenNotHeld, workGuard } from "../../core/util/work-guard.ts";
import type { Environment } from "./process-environment.ts";
import { isGroupRunning } from "./process-table.ts";
import { prepareSpawn } from "./spawn-program.mjs";

/** Interval in ms and maximum number of checks whether a killed process group has exited. */
const CHECK_MS = 5;
const CHECKS = 100;

/** Exit status of a process: either the exit code or the signal is set. */
export interface ExitStatus {
  readonly exitCode: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface Command {
  readonly command: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Environment;
  /** Whether `command` is a script for bash, or for `sh` where that is missing. `args` are its positional parameters. */
  readonly shell: boolean;
  /** Whether the program prints many small pieces for a long time. A sandbox has a cheaper path for the output of one such program. */
  readonly isStreaming?: boolean;
  /** Whether the program leaves no process behind and never opens `/dev/stdout` or the like, which makes it cheaper to run. */
  readonly isPlain?: boolean;
}

/** A program in its own process group. When the program exits or is killed, all remaining processes of the group are killed. */
export interface RunningProcess {
  /** Process ID in the program's sandbox, which is also the ID of the group. */
  readonly pid: number;
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves when the program and its group have exited. Output may remain to be read. */
  readonly ended: Promise<ExitStatus>;
  /** Sends SIGTERM to the group, and SIGKILL if it is still running after `graceMs`. Resolves when it has exited. */
  end(graceMs: number): Promise<void>;
  /** Kills the group. Resolves when it has exited. */
  kill(): Promise<void>;
}

/** A child process of this one. Programs of sessions start through their `Sandbox` instead. */
export class ProcessGroup implements RunningProcess {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  readonly ended: Promise<ExitStatus>;
  readonly pid: number;
  #live = true;

  private constructor(child: ChildProcess, pid: number) {
    const { stdin, stdout, stderr } = child;
    if (stdin === null || stdout === null || stderr === null) throw new Error("The process has no pipes.");
    this.pid = pid;
    this.stdin = stdin;
    this.stdout = stdout;
    this.stderr = stderr;
    // A process closes its pipes when it exits. Ignore write errors after that.
    for (const stream of [stdin, stdout, stderr]) stream.on("error", () => undefined);
    this.ended = new Promise((resolve) => {
      child.once("exit", (exitCode, signal) => {
        // The system may reuse the group ID after the exit, so do not send signals to it any more.
        this.#live = false;
        signalGroup(pid, "SIGKILL");
        void groupGone(pid).then(() => resolve({ exitCode, signal }));
      });
    });
  }

  /**
   * Starts a program.
   *
   * @param inputs for a launcher, the contents of its descriptors from 3 on. It gets sockets, because programs could open its pipes in `/proc`.
   * @throws NodeJS.ErrnoException if it cannot be started
   */
  static async start(
    { command, args, cwd, env, shell, isPlain }: Command,
    inputs?: readonly (string | Uint8Array | Promise<string | Uint8Array>)[],
  ): Promise<ProcessGroup> {
    const spawn = await prepareSpawn(!isPlain && inputs === undefined);
    const guard = workGuard();
    if (guard !== null) {
      guard.expectProcesses();
      await whenNotHeld();
    }
    return new Promise((resolve, reject) => {
      const stdio = Array<"pipe">(3 + (inputs?.length ?? 0)).fill("pipe");
      const child = spawn(command, args, { cwd, env: { ...env, ...guard?.environment }, shell, detached: true, stdio });
      if (guard !== null && child.pid !== undefined) child.once("exit", guard.watch(child.pid));
      child.once("error", reject);
      child.once("spawn", () => {
        child.off("error", reject);
        child.on("error", () => undefined);
        for (const [index, input] of inputs?.entries() ?? []) {
          const pipe = child.stdio[3 + index] as Writable;
          pipe.on("error", () => undefined);
          void Promise.resolve(input).then((content) => pipe.end(content, () => pipe.destroy()));
        }
        resolve(new ProcessGroup(child, child.pid as number));
      });
    });
  }

  async end(graceMs: number): Promise<void> {
    if (this.#live) signalGroup(this.pid, "SIGTERM");
    if ((await waitAtMost(this.ended, graceMs)) === undefined) await this.kill();
  }

  async kill(): Promise<void> {
    if (this.#live) signalGroup(this.pid, "SIGKILL");
    await this.ended;
  }
}

/** Sends a signal to a process group. Returns false if all of its processes have exited. */
export function signalGroup(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(-pid, signal);
  } catch {
    return false;
  }
}

/** Waits until all processes of a killed group have exited. */
async function groupGone(pid: number): Promise<void> {
  for (let check = 0; check < CHECKS && signalGroup(pid, 0); check++) {
    // A zombie process still accepts signals, so check the state of the processes as well.
    if ((await isGroupRunning(pid)) === false) return;
    await delay(CHECK_MS);
  }
}
