import { mkdirSync } from "node:fs";
import { readdir, rmdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { SandboxLimits } from "../../process/isolation.ts";
import type { Command } from "../../process/process-group.ts";
import { numberAfter, orElse } from "../../process/process-table.ts";
import { cgroupOf, GATEWAY_LEAF, readCgroup, subtreeOf, writeCgroup } from "./cgroup-subtree.ts";
import { unreclaimableMemory } from "./container-memory.ts";
import { maxThreadsOf } from "./watched-sandbox.ts";

/** The child that has the processes. In a nested namespace they can mount their own cgroup and write to it, so the limits are above it. */
const PROGRAMS = "programs";
/** Distance from the limit of memory to throttling, and from there to the kernel's kill. */
const MEMORY_MARGIN = { share: 1 / 8, minBytes: 32 * 1024 ** 2 };
/** Age in ms from which on an empty cgroup no longer waits for its launcher. */
const ABANDONED_MS = 60_000;

/**
 * Returns the files of a sandbox's cgroup. The kernel does not report whom it kills, and may choose the agent. So its bounds lie above the
 * limits, and hold a program back until the watcher has killed it. Pure.
 */
export function kernelBounds(limits: SandboxLimits): Record<string, number> {
  const margin = Math.max(Math.floor(limits.memory * MEMORY_MARGIN.share), MEMORY_MARGIN.minBytes);
  return {
    "cgroup.max.descendants": 1,
    "memory.high": limits.memory + margin,
    "memory.max": limits.memory + 2 * margin,
    "memory.swap.max": 0,
    "pids.max": maxThreadsOf(limits),
  };
}

/** The cgroup of one sandbox. */
export class SandboxCgroup {
  readonly folder: string;
  readonly #limits: SandboxLimits;
  #wasReset = false;

  constructor(folder: string, limits: SandboxLimits) {
    this.folder = folder;
    this.#limits = limits;
  }

  /** Creates an empty one. Returns undefined without a delegated subtree, or if the kernel rejects it. */
  static create(id: string, limits: SandboxLimits): SandboxCgroup | undefined {
    const subtree = subtreeOf(cgroupOf(process.pid));
    if (subtree === undefined) return undefined;
    return orElse(() => {
      const folder = join(subtree, `sandbox-${Date.now()}-${id}`);
      mkdirSync(join(folder, PROGRAMS), { recursive: true });
      writeCgroup(folder, kernelBounds(limits));
      // Of several moves in a row, only the first waits for an RCU grace period. This one moves nothing, and waits in the background.
      writeFile(join(subtree, GATEWAY_LEAF, "cgroup.procs"), "0").catch(() => undefined);
      return new SandboxCgroup(folder, limits);
    }, undefined);
  }

  /** Returns the one that a launcher of this process has entered. */
  static of(launcher: number, limits: SandboxLimits): SandboxCgroup | undefined {
    const folder = dirname(cgroupOf(launcher));
    return join(dirname(folder), GATEWAY_LEAF) === cgroupOf(process.pid) ? new SandboxCgroup(folder, limits) : undefined;
  }

  /** Returns a command that enters the cgroup, and then becomes the given one. */
  enter(command: Command): Command {
    const args = ["-c", 'echo 0 >"$0"; exec "$@"', join(this.folder, PROGRAMS, "cgroup.procs"), command.command, ...command.args];
    return { ...command, command: "/bin/sh", args };
  }

  /** Whether the programs have reached the hard bound of memory, at which the kernel kills any of them. */
  get isExhausted(): boolean {
    return (numberAfter(readCgroup(this.folder, "memory.events"), "oom ") ?? 0) > 0;
  }

  /** Returns the bytes that the kernel cannot reclaim: all of them, and those that are not private to a process. */
  memory(): { readonly total: number; readonly shared: number } {
    // The unit switches the controllers off after a crash. The next gateway gets them back without their limits and counts.
    if (!(Number(readCgroup(this.folder, "memory.max")) > 0)) {
      this.#wasReset = true;
      writeCgroup(this.folder, kernelBounds(this.#limits));
    }
    const { total, shared } = unreclaimableMemory(this.folder);
    return { total: this.#wasReset ? Number.POSITIVE_INFINITY : total, shared };
  }

  /** Removes it, and those that failed launches and killed agent hosts have left. Never rejects. */
  async remove(): Promise<void> {
    await removeIfEmpty(this.folder);
    const subtree = dirname(this.folder);
    for (const name of await readdir(subtree).catch(() => [])) {
      if (Date.now() - Number(/^sandbox-(\d+)-/.exec(name)?.[1]) > ABANDONED_MS) await removeIfEmpty(join(subtree, name));
    }
  }
}

async function removeIfEmpty(folder: string): Promise<void> {
  for (const path of [join(folder, PROGRAMS), folder]) await rmdir(path).catch(() => undefined);
}
