import { existsSync, readlinkSync } from "node:fs";
import { basename } from "node:path";
import { setImmediate as nextTick } from "node:timers/promises";
import { bytesIn, listProc, numberAfter, orElse, processTable, readProc } from "../../process/process-table.ts";

/** Number of threads that are read before other work may run. */
const SLICE = 128;

/** A process of a sandbox, as the gateway's machine sees it. */
export interface TreeProcess {
  readonly pid: number;
  /** 0 for the root. */
  readonly parent: number;
  /** Name that the process has given itself. */
  readonly name: string;
  /** Its folder below `/proc`. If the main thread has exited, that of another thread, because only those still show memory and files. */
  readonly path: string;
  readonly threads: number;
  readonly isZombie: boolean;
  /** Bytes that no file backs, including those that it shares with its forks. */
  readonly privateBytes: number;
  /** Bytes of shared memory that it has mapped. */
  readonly sharedBytes: number;
}

/**
 * Returns a process with its descendants, parents first. In a PID namespace that is every process, however it has detached: the first
 * process adopts the orphans.
 *
 * @param maxThreads the list ends when it has more threads
 * @param listsChildren whether the kernel lists the children of a thread
 */
export async function readTree(
  root: number,
  maxThreads: number,
  listsChildren = existsSync("/proc/thread-self/children"),
): Promise<TreeProcess[]> {
  const table = listsChildren ? null : Map.groupBy(await processTable(), ({ parent }) => parent);
  const parents = new Map([[root, 0]]);
  const tree: TreeProcess[] = [];
  let threads = 0;
  let reads = 0;
  for (const [pid, parent] of parents) {
    const found = readProcess(pid, parent);
    if (found === null) continue;
    tree.push(found);
    threads += found.threads;
    if (threads > maxThreads) break;
    for (const thread of found.threads === 1 || table !== null ? [pid] : listProc(`${pid}/task`)) {
      const children = table === null ? readProc(`${pid}/task/${thread}/children`).match(/\d+/g) : table.get(pid)?.map(({ id }) => id);
      for (const child of children ?? []) parents.set(Number(child), pid);
      if (++reads % SLICE === 0) await nextTick();
    }
  }
  return tree;
}

function readProcess(pid: number, parent: number): TreeProcess | null {
  const status = readProc(`${pid}/status`);
  if (status === "") return null;
  const threads = Math.max(1, numberAfter(status, "Threads:") ?? 1);
  const hasExited = /^State:\s+[ZX]/m.test(status);
  const path = hasExited && threads > 1 ? `${pid}/task/${listProc(`${pid}/task`).at(-1)}` : String(pid);
  const memory = path === String(pid) ? status : readProc(`${path}/status`);
  return {
    pid,
    parent,
    name: processName(path, status),
    path,
    threads,
    isZombie: hasExited && threads === 1,
    privateBytes: bytesIn(memory, "RssAnon", "VmSwap", "VmPTE"),
    sharedBytes: bytesIn(memory, "RssShmem"),
  };
}

function processName(path: string, status: string): string {
  const name = /^Name:\t(.*)/.exec(status)?.[1] ?? "";
  // Node.js gives its first thread this name, which then stands for the process.
  return name.endsWith("MainThread") ? orElse(() => basename(readlinkSync(`/proc/${path}/exe`)), name) : name;
}

/** Whether a process is the first one of a PID namespace below that of the gateway. */
export function isNamespaceInit(pid: number): boolean {
  return /^NSpid:(\s+\d+)+\s+1$/m.test(readProc(`${pid}/status`));
}
