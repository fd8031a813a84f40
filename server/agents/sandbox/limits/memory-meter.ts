import { closeSync, constants, openSync, readlinkSync, statfsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { setImmediate as nextTick } from "node:timers/promises";
import { bytesIn, memoryMountsOf, orElse, unlinkedFiles } from "../../process/process-table.ts";
import type { TreeProcess } from "./process-tree.ts";

/** Result of `statfs` for a tmpfs. */
const TMPFS = 0x01021994;
/** Maximum number of file systems that are examined in a nested sandbox. */
const MAX_NESTED_MOUNTS = 256;

export interface MemoryUse {
  /** Bytes in all. Exact if it exceeds the limit, else an upper bound. */
  readonly total: number;
  /** Bytes in files, which killing a process does not release. */
  readonly files: number;
  /** Bytes by process ID. Empty within the limit. */
  readonly byProcess: ReadonlyMap<number, number>;
}

/** Measures the memory of a sandbox: that of its processes, with each page counted once, and its files in memory. */
export class MemoryMeter {
  /** Descriptors of the sandbox's own file systems in memory. A program could redirect their paths. */
  readonly #folders: number[];
  /** Devices of those and of the machine's. */
  readonly #devices: Set<string>;
  readonly #namespace: string;

  /** @param runner ID of a process in the sandbox, in which no program has started yet */
  constructor(runner: number) {
    const path = String(runner);
    this.#devices = new Set(memoryMountsOf("self").map(({ device }) => device));
    this.#folders = memoryFolders(path, this.#devices).flatMap((folder) => orElse(() => [openSync(folder, constants.O_DIRECTORY)], []));
    this.#namespace = mountNamespaceOf(path);
  }

  /**
   * Measures in up to three steps. Each is more exact and more expensive, and runs only if the one before exceeds the limit.
   *
   * @param machineShared see `MachineCounters.shared`
   */
  async measure(tree: readonly TreeProcess[], limit: number, machineShared: number): Promise<MemoryUse> {
    const privateBytes = sum(tree.map((process) => process.privateBytes));
    const ownFiles = sum(this.#folders.map((descriptor) => usedBytes(`/proc/self/fd/${descriptor}`)));
    const rough = privateBytes + Math.max(ownFiles, machineShared);
    if (rough <= limit) return { total: rough, files: ownFiles, byProcess: new Map() };

    const { nestedFiles, memfds } = await this.#otherFiles(tree);
    const files = ownFiles + nestedFiles;
    const allFiles = files + sum([...memfds.values()]);
    const bound = privateBytes + Math.max(allFiles, sum(tree.map((process) => process.sharedBytes)));
    if (bound <= limit) return { total: bound, files, byProcess: new Map() };

    const byProcess = new Map<number, number>();
    let unshared = 0;
    let mapped = 0;
    for (const process of tree) {
      const share = await proportionalShare(process);
      unshared += share.privateBytes;
      mapped += share.sharedBytes;
      byProcess.set(process.pid, share.privateBytes + Math.max(share.sharedBytes, memfds.get(process.pid) ?? 0));
    }
    // Shared memory is usually a mapped file, which must not count twice.
    return { total: unshared + Math.max(allFiles, mapped), files, byProcess };
  }

  close(): void {
    for (const descriptor of this.#folders.splice(0)) closeSync(descriptor);
  }

  /** Returns the bytes in file systems that programs have mounted, and those of `memfd_create` by process ID. */
  async #otherFiles(tree: readonly TreeProcess[]): Promise<{ nestedFiles: number; memfds: Map<number, number> }> {
    const namespaces = new Set([this.#namespace, mountNamespaceOf("self"), ""]);
    const devices = new Set(this.#devices);
    const inodes = new Set<number>();
    const memfds = new Map<number, number>();
    let nestedFiles = 0;
    for (const { pid, path } of tree) {
      const namespace = mountNamespaceOf(path);
      if (!namespaces.has(namespace)) nestedFiles += sum(memoryFolders(path, devices).slice(0, MAX_NESTED_MOUNTS).map(usedBytes));
      namespaces.add(namespace);
      for (const { ino, blocks } of unlinkedFiles(path, "/memfd:")) {
        if (!inodes.has(ino)) memfds.set(pid, (memfds.get(pid) ?? 0) + blocks * 512);
        inodes.add(ino);
      }
      await nextTick();
    }
    return { nestedFiles, memfds };
  }
}

/** Returns a path for each tmpfs of a process whose device is not known, and adds the devices. */
function memoryFolders(path: string, known: Set<string>): string[] {
  return memoryMountsOf(path)
    .filter(({ device }) => !known.has(device) && known.add(device))
    .map(({ folder }) => folder);
}

function mountNamespaceOf(path: string): string {
  return orElse(() => readlinkSync(`/proc/${path}/ns/mnt`), "");
}

function usedBytes(folder: string): number {
  return orElse(() => {
    const { type, blocks, bfree, bsize } = statfsSync(folder);
    return type === TMPFS ? (blocks - bfree) * bsize : 0;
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
