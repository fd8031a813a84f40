import { writeFileSync } from "node:fs";
import { getPriority, release, setPriority } from "node:os";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import { isRecord } from "../../../core/util/objects.ts";
import type { Isolation, SandboxLimits } from "../../process/isolation.ts";
import type { Command } from "../../process/process-group.ts";
import { listProc, orElse } from "../../process/process-table.ts";
import type { AgentContext, AgentEvent } from "../../runtime/agent-runtime.ts";
import { startBySpawner } from "../runner/spawner.ts";
import type { OpenSandbox, SandboxPart } from "../sandbox-part.ts";
import { cgroupOf, subtreeOf } from "./cgroup-subtree.ts";
import { freeMemory } from "./container-memory.ts";
import { DiskCheck } from "./disk-check.ts";
import { exceededLimit, exceededShare, type LimitOutcome } from "./exceeded-limit.ts";
import { limitWatcher } from "./limit-watcher.ts";
import { MemoryMeter } from "./memory-meter.ts";
import { isNamespaceInit, readTree } from "./process-tree.ts";
import { SandboxCgroup } from "./sandbox-cgroup.ts";
import { UsageCheck } from "./usage-check.ts";
import { WatchedSandbox } from "./watched-sandbox.ts";

/** Gives a thread a ninth of the gateway's share when processors are scarce. */
const NICE_INCREMENT = 10;
const MAX_NICE = 19;
/** Makes the kernel kill these processes before all others when the machine runs out of memory. */
const OOM_SCORE = "1000";
const PRLIMIT_MS = 5_000;
/** Share of the memory that a Go program aims to stay within. Go does not read the limit of a cgroup. */
const GO_SHARE = 0.75;

interface LimitsOptions extends Pick<AgentContext, "workspace" | "launchSettings" | "warn"> {
  /** The agent's entry in the catalogue; undefined for programs of the gateway itself. */
  readonly entry: AgentConfig | undefined;
  readonly report: (event: AgentEvent) => void;
}

/** Enforces the limits of a sandbox from outside, by what the kernel reports about its processes. */
export class LimitsPart implements SandboxPart {
  readonly isShared = true;
  readonly #isolation: Pick<Isolation, "launcher" | "limits">;
  readonly #options: LimitsOptions;
  #release: (() => Promise<void>) | undefined;

  constructor(isolation: Pick<Isolation, "launcher" | "limits">, options: LimitsOptions) {
    this.#isolation = isolation;
    this.#options = options;
  }

  async open(opened: OpenSandbox): Promise<void> {
    const { launcher, limits } = this.#isolation;
    const { workspace, launchSettings, warn } = this.#options;
    const own = await readTree(opened.pid, Number.POSITIVE_INFINITY);
    if (!own.some(({ pid }) => isNamespaceInit(pid))) warn("limits hold only for the visible descendants of the launcher", { ...limits });
    const runner = own.at(-1);
    if (runner === undefined) return;
    const sandbox = new WatchedSandbox({
      own,
      limits,
      kill: () => opened.kill(),
      report: (limit, outcome, share) => this.#report(limit, outcome, share),
      warn: (error) => warn("checking the limits of a sandbox failed", { error: String(error) }),
    });
    for (const { pid } of own) lowerPriority(pid);
    const cgroup = SandboxCgroup.of(opened.pid, limits);
    // Other launchers need not create a user namespace.
    const needsBound = launcher.kind === "bubblewrap" && cgroup === undefined;
    if (needsBound && subtreeOf(cgroupOf(process.pid)) !== undefined) warn("creating the cgroup of a sandbox failed", { ...limits });
    const bounded = needsBound ? limitThreads(runner.pid, sandbox.maxThreads) : undefined;
    const { home } = launchSettings;
    const shared = (home?.mounts ?? []).filter((mount) => mount.isWritable).map((mount) => mount.source);
    const disks = await DiskCheck.forFolders(sandbox, home === undefined ? [workspace] : [workspace, home.path], shared);
    const meter = new MemoryMeter(runner.pid, cgroup);
    // Another launcher may start its programs outside of the gateway's container.
    const free = launcher.kind === "bubblewrap" ? freeMemory : () => Number.POSITIVE_INFINITY;
    const checks = [new UsageCheck(sandbox, meter, free), ...disks];
    for (const check of checks) limitWatcher.add(check);
    this.#release = async () => {
      for (const check of checks) limitWatcher.delete(check);
      sandbox.close();
      meter.close();
      await cgroup?.remove();
    };
    await bounded;
  }

  adapt(command: Command): Command {
    limitWatcher.hurry();
    return { ...command, env: { GOMEMLIMIT: String(Math.floor(this.#isolation.limits.memory * GO_SHARE)), ...command.env } };
  }

  async close(): Promise<void> {
    await this.#release?.();
    this.#release = undefined;
  }

  #report(limit: keyof SandboxLimits, outcome: LimitOutcome, share?: number): void {
    const { entry, report, warn } = this.#options;
    const settings = entry !== undefined && "sandbox" in entry ? entry.sandbox : undefined;
    const isOfEntry = isRecord(settings) && settings[limit] !== undefined;
    const event =
      share === undefined ? exceededLimit(limit, this.#isolation.limits[limit], isOfEntry, outcome) : exceededShare(share, outcome);
    warn("a session exceeded a limit of its sandbox", { resource: event.resource, limit: event.limit, killed: event.killed });
    report(event);
  }
}

/** Lets a process and its later descendants give way to the gateway. Does nothing for a process of another user. */
function lowerPriority(pid: number): void {
  const nice = Math.min(getPriority() + NICE_INCREMENT, MAX_NICE);
  for (const thread of listProc(`${pid}/task`)) orElse(() => setPriority(Number(thread), nice), undefined);
  orElse(() => writeFileSync(`/proc/${pid}/oom_score_adj`, OOM_SCORE), undefined);
}

/**
 * Makes the kernel reject threads beyond a number, for a process in a user namespace and its later descendants. Does nothing where that
 * would have no effect or a wrong one: for root, without `prlimit`, and before Linux 5.14, which counts all threads of the user.
 */
async function limitThreads(pid: number, threads: number): Promise<void> {
  const [major = 0, minor = 0] = release().split(".").map(Number);
  if (process.getuid?.() === 0 || major < 5 || (major === 5 && minor < 14)) return;
  const args = [`--pid=${pid}`, `--nproc=${threads}`];
  const command = { command: "prlimit", args, cwd: "/", env: { PATH: "/usr/bin:/bin" }, shell: false, isPlain: true };
  const program = await startBySpawner(command).catch(() => undefined);
  if (program === undefined) return;
  for (const output of [program.stdout, program.stderr]) output.resume();
  // It fails if the gateway's own limit is lower, which then applies.
  await waitAtMost(program.ended, PRLIMIT_MS);
}
