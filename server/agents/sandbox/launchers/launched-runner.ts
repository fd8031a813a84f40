import { existsSync } from "node:fs";
import { setTimeout as delay, setImmediate } from "node:timers/promises";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import { workGuard } from "../../../core/util/work-guard.ts";
import { OutputTail } from "../../process/output-tail.ts";
import { ProcessGroup } from "../../process/process-group.ts";
import { ancestorsOf, type ProcessRow, processIds, processRow, readProcAsync } from "../../process/process-table.ts";
import { signalProcesses } from "../../process/stray-processes.ts";
import { installPacketRules } from "../network/packet-rules.ts";
import { type LaunchPlan, launchCommand } from "./launch-command.ts";

const STDERR_BYTES = 4096;
/** Time in ms in which a launcher has to remove its container: after the runner's end, and again after SIGTERM. */
const REMOVE_MS = 5_000;
/** Maximum number of checks, a millisecond apart, whether bubblewrap has created its namespaces. */
const CHECKS = 5_000;

/** The processes on the gateway's machine that keep a sandbox alive. */
export class LaunchedRunner {
  readonly launcher: ProcessGroup;
  /** Resolves with null when the packet rules are installed; else with the reason why the sandbox has none. */
  readonly packetRules: Promise<string | null>;
  readonly #plan: LaunchPlan;
  readonly #stderr = new OutputTail(STDERR_BYTES);
  /** Process whose end ends all others. */
  #root: ProcessRow | null = null;
  #unwatch: (() => void) | undefined;

  /** @param release sends bubblewrap its last input, for which it waits in its first user namespace */
  private constructor(launcher: ProcessGroup, plan: LaunchPlan, release: () => void) {
    this.launcher = launcher;
    this.#plan = plan;
    this.packetRules = this.#installRules(release)
      .catch((error: Error) => error.message)
      .finally(release);
    launcher.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.#stderr.push(text);
      // A runner that floods its standard error only blocks itself.
      if (this.#stderr.read().truncated) launcher.stderr.pause();
    });
  }

  static async start(plan: LaunchPlan): Promise<LaunchedRunner> {
    const { command, inputs } = await launchCommand(plan);
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    const held = inputs.map((input, index) => (index < inputs.length - 1 ? input : released.then(() => input)));
    return new LaunchedRunner(await ProcessGroup.start(command, held), plan, release);
  }

  async #installRules(release: () => void): Promise<string | null> {
    if (!this.#isBubblewrap || this.#plan.isolation.sharesNetwork) return "the sandbox has no network of bubblewrap";
    for (let check = 0; check < CHECKS && this.launcher.stdin.writable; check++) {
      const child = await childOf(this.launcher.pid);
      // By then it has set up the loopback.
      if (child !== undefined && (await readProcAsync(`${child}/gid_map`)) !== "")
        return installPacketRules(child, release).then(() => null);
      await delay(1);
    }
    return "bubblewrap has created no user namespace";
  }

  /** Standard error of the launcher and the runner. */
  get output(): string {
    return this.#stderr.read().text.trim();
  }

  /** ID of a process of which the sandbox's programs are descendants. */
  get pid(): number {
    return this.#isBubblewrap ? this.launcher.pid : this.rootPid;
  }

  /** ID of the first process inside the sandbox; that of the launcher if `locate` has found none. */
  get rootPid(): number {
    return this.#root?.id ?? this.launcher.pid;
  }

  get #isBubblewrap(): boolean {
    return this.#plan.isolation.launcher.kind === "bubblewrap";
  }

  /**
   * Finds the first process of the sandbox, which a container engine does not start as a descendant of the launcher. Call it before the
   * first program starts, while the runner can be trusted. Finds nothing in a virtual machine.
   *
   * @returns the ID of a process in the runner's network
   */
  async locate(): Promise<number | undefined> {
    const inside = await (this.#isBubblewrap ? childOf(this.launcher.pid) : withTitle(`sandbox ${this.#plan.id}`));
    if (inside === undefined) return undefined;
    const id = this.#isBubblewrap ? inside : await firstOfContainer(inside);
    this.#root = await processRow(id);
    // The guard finds the launcher's descendants by itself.
    if (!this.#isBubblewrap && id !== this.launcher.pid && this.#root?.session === id) this.#unwatch = workGuard()?.watch(id);
    return inside;
  }

  /** Kills every process of the sandbox, without the runner's help. Never rejects. */
  async kill(): Promise<void> {
    const root = this.#root;
    this.launcher.stdin.destroy();
    if (root !== null && (await processRow(root.id))?.startTime === root.startTime) {
      // The first process of a namespace exits after all others.
      await signalProcesses([root.id], "SIGKILL");
    }
    this.#unwatch?.();
    if (this.#isBubblewrap) await this.launcher.kill();
    else if ((await waitAtMost(this.launcher.ended, REMOVE_MS)) === undefined) await this.launcher.end(REMOVE_MS);
    // The exit can be noticed before the message that explains it is read.
    await delay(0).then(() => setImmediate());
    this.launcher.stdout.destroy();
    this.launcher.stderr.destroy();
  }
}

async function childOf(parent: number): Promise<number | undefined> {
  // Not every kernel has this file.
  if (!existsSync("/proc/thread-self/children")) return findProcess(async (id) => (await processRow(id))?.parent === parent);
  return Number.parseInt(await readProcAsync(`${parent}/task/${parent}/children`), 10) || undefined;
}

function withTitle(title: string): Promise<number | undefined> {
  return findProcess(async (id) => (await readProcAsync(`${id}/cmdline`)).split("\0")[0] === title);
}

/** Returns the runner's earliest ancestor in its own PID namespace, such as an init process; else the runner. */
async function firstOfContainer(runner: number): Promise<number> {
  let first = runner;
  const depth = await namespaceDepthOf(first);
  if (depth <= (await namespaceDepthOf(process.pid))) return first;
  for (const ancestor of await ancestorsOf(first)) {
    if ((await namespaceDepthOf(ancestor)) !== depth) break;
    first = ancestor;
  }
  return first;
}

/** Returns the number of PID namespaces in which a process is visible. */
async function namespaceDepthOf(id: number): Promise<number> {
  const status = await readProcAsync(`${id}/status`);
  return /^NSpid:\t(.*)$/m.exec(status)?.[1]?.split("\t").length ?? 0;
}

async function findProcess(isWanted: (id: number) => Promise<boolean>): Promise<number | undefined> {
  for (const id of (await processIds()).reverse()) if (await isWanted(id)) return id;
  return undefined;
}
