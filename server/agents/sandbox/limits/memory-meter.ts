import { closeSync, constants, openSync, readlinkSync, statfsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { bytesIn, memoryMountsOf, orElse } from "../../process/process-table.ts";
import type { TreeProcess } from "./process-tree.ts";
import type { SandboxCgroup } from "./sandbox-cgroup.ts";

export interface MemoryUse {
  /** Bytes in all. Exact if it exceeds the limit, else an upper bound. */
  readonly total: number;
  /** Bytes in files and in the kernel, which killing a process does not release. */
  readonly files: number;
  /** Bytes by process ID. Empty within the limit. */
  readonly byProcess: ReadonlyMap<number, number>;
}

/** Measures the memory of a sandbox: that of its processes, with each page counted once, and its files in memory. */
export class MemoryMeter {
  /** Descriptors of the sandbox's own file systems in memory. A program could redirect their paths. */
  readonly #folders: number[];
  readonly #cgroup: SandboxCgroup | undefined;

  /** @param runner ID of a process in the sandbox, in which no program has started yet */
  constructor(runner: number, cgroup: SandboxCgroup | undefined) {
    const known = new Set(memoryMountsOf("self").map(({ device }) => device));
    const own = memoryMountsOf(String(runner)).filter(({ device }) => !known.has(device) && known.add(device));
    this.#folders = own.flatMap(({ folder }) => orElse(() => [openSync(folder, constants.O_DIRECTORY)], []));
    this.#cgroup = cgroup;
  }

  /** Measures a cheap upper bound, and the share of each process only if that exceeds the limit. */
  async measure(tree: readonly TreeProcess[], limit: number): Promise<MemoryUse> {
    if (this.#cgroup?.isExhausted) return { total: Number.POSITIVE_INFINITY, files: 0, byProcess: new Map() };
    const counted = this.#cgroup?.memory() ?? { total: Number.POSITIVE_INFINITY, shared: 0 };
    const files = sum(this.#folders.map(usedBytes));
    const sharedBound = Math.max(files, counted.shared, sum(tree.map((process) => process.sharedBytes)));
    const bound = Math.min(counted.total, sum(tree.map((process) => process.privateBytes)) + sharedBound);
    if (bound <= limit) return { total: bound, files, byProcess: new Map() };

    const byProcess = new Map<number, number>();
    let unshared = 0;
    let mapped = 0;
    for (const process of tree) {
      const share = await proportionalShare(process);
      unshared += share.privateBytes;
      mapped += share.sharedBytes;
      byProcess.set(process.pid, share.privateBytes + share.sharedBytes);
    }
    // Read again: a process that has exited meanwhile has released its part.
    const shared = Math.min(counted.shared, this.#cgroup?.memory().shared ?? 0);
    // Shared memory is usually a mapped file, which must not count twice.
    return { total: unshared + Math.max(files, shared, mapped), files: Math.max(files, shared - mapped), byProcess };
  }

  close(): void {
    for (const descriptor of this.#folders.splice(0)) closeSync(descriptor);
  }
}

function mountNamespaceOf(path: string): string {
  return orElse(() => readlinkSync(`/proc/${path}/ns/mnt`), "");
}

function usedBytes(descriptor: number): number {
  return orElse(() => {
    const { blocks, bfree, bsize } = statfsSync(`/proc/self/fd/${descriptor}`);
    return (blocks - bfree) * bsize;
  }, 0);
}

/** Returns the memory of a process, with each page divided among the processes that share it. */
async function proportionalShare(process: TreeProcess): Promise<Pick<TreeProcess, "privateBytes" | "sharedBytes">> {
  try {
    // The kernel walks the page tables for this file, so it is read in the thread pool.
    const text = await readFile(`/proc/${process.path}/smaps_rollup`, "utf8");
    if (!text.includes("\nPss_Anon:")) return { privateBytes: bytesIn(text, "Pss", "SwapPss"), sharedBytes: 0 };
    return { privateBytes: bytesIn(text, "Pss_Anon", "SwapPss"), sharedBytes: bytesIn(text, "Pss_Shmem") };
  } catch (error) {
    const hasExited = (error as NodeJS.ErrnoException).code !== "EACCES" && mountNamespaceOf(process.path) === "";
    return hasExited ? { privateBytes: 0, sharedBytes: 0 } : process;
  }
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
