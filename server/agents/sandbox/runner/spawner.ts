import { type ChildProcessByStdio, spawn } from "node:child_process";
import type { Socket } from "node:net";
import { resolve } from "node:path";
import { whenNotHeld, workGuard } from "../../../core/util/work-guard.ts";
import { type Command, type RunningProcess, signalGroup } from "../../process/process-group.ts";
import { RUNNER, RUNNER_OPTIONS } from "./program-paths.ts";
import { RunnerClient } from "./runner-client.ts";
import { RunnerConnection } from "./runner-connection.ts";

/** Time in ms after the last program at which the runner exits. */
const IDLE_MS = 300_000;
/** Replaces `IDLE_MS` after a lone program: one without another in the `IDLE_MS` before it. An idle runner takes 60 MiB. */
const LONE_IDLE_MS = 2000;
/** Time in ms for a reply. This runner is trusted, so only a machine that has stalled exceeds it. */
const REPLY_MS = 600_000;

/** A runner without isolation. It keeps this process alive only while it has programs. */
class Spawner {
  readonly #child = spawn(process.execPath, [...RUNNER_OPTIONS, RUNNER, "--spare-programs"], {
    cwd: "/",
    env: {},
    detached: true,
    stdio: ["pipe", "pipe", "ignore"],
  }) as ChildProcessByStdio<Socket, Socket, null>;
  readonly #connection: RunnerConnection;
  readonly #client: RunnerClient;
  /** Process groups that are running. */
  readonly #groups = new Set<number>();
  /** Programs that are starting, or whose output has not ended. */
  #users = 0;
  #idle: NodeJS.Timeout | undefined;
  #idleMs = IDLE_MS;

  constructor() {
    this.#child.on("error", () => this.#connection.close("it could not be started")).unref();
    this.#connection = new RunnerConnection(this.#child);
    const killPrograms = async () => {
      for (const group of this.#groups) signalGroup(group, "SIGKILL");
    };
    this.#client = new RunnerClient(this.#connection, killPrograms, REPLY_MS);
  }

  get isClosed(): boolean {
    return this.#connection.isClosed;
  }

  /** @param idleMs time after the last program at which the runner exits */
  async start(command: Command, idleMs: number): Promise<RunningProcess> {
    this.#idleMs = idleMs;
    this.#count(1);
    const program = await this.#client.start(command).catch((error: unknown) => {
      this.#count(-1);
      throw error;
    });
    this.#groups.add(program.pid);
    const ended = program.ended.finally(() => this.#groups.delete(program.pid));
    const outputs = [program.stdout, program.stderr].map((output) => new Promise((closed) => output.once("close", closed)));
    void Promise.all([ended, ...outputs]).then(() => this.#count(-1));
    return program;
  }

  #count(change: number): void {
    this.#users += change;
    clearTimeout(this.#idle);
    if (this.#users === 0) this.#idle = setTimeout(() => this.#connection.close("it was idle"), this.#idleMs).unref();
    for (const pipe of [this.#child.stdin, this.#child.stdout]) this.#users === 0 ? pipe.unref() : pipe.ref();
  }
}

let spawner: Spawner | undefined;
/** Time at which the last program was started, as returned by `performance.now()`. */
let lastStart = Number.NEGATIVE_INFINITY;

/**
 * Like `ProcessGroup.start`, but a small process forks in place of this one. A fork blocks the event loop for a time that grows with the
 * memory, 15 ms at 350 MB, and a turn runs git twenty times. The caller reads both outputs to their end.
 */
export async function startBySpawner(command: Command): Promise<RunningProcess> {
  const guard = workGuard();
  guard?.expectProcesses();
  await whenNotHeld();
  if (spawner === undefined || spawner.isClosed) spawner = new Spawner();
  const idleMs = performance.now() - lastStart > IDLE_MS ? LONE_IDLE_MS : IDLE_MS;
  lastStart = performance.now();
  const program = await spawner.start({ ...command, cwd: resolve(command.cwd), env: { ...command.env, ...guard?.environment } }, idleMs);
  if (guard !== null) void program.ended.then(guard.watch(program.pid));
  return program;
}
