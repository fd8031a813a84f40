import { numberAfter } from "../../process/process-table.ts";
import { cgroupOf, readCgroup, subtreeOf } from "./cgroup-subtree.ts";

/*
 * Bounds the sum of all sandboxes below the limit of the gateway's container, at which Kubernetes kills every process in it. A sandbox may
 * use a multiple of what is still free, so the largest one reaches its share first, and the processes that watch sandboxes need not
 * coordinate.
 */

const FREE_FACTOR = 8;
/** Share that a sandbox always has. The default of `MAX_RUNNING_AGENTS` provides it for each agent. */
const MIN_SHARE_BYTES = 512 * 2 ** 20;
/** Part of the container's memory that is left for the page cache, and for growth between two measurements. */
const RESERVE = 1 / 16;

/** Returns the bytes of a cgroup that the kernel cannot reclaim: all of them, and those that are not private to a process. */
export function unreclaimableMemory(folder: string): { readonly total: number; readonly shared: number } {
  const stat = `\n${readCgroup(folder, "memory.stat")}`;
  const bytes = (name: string): number => numberAfter(stat, `${name} `) ?? 0;
  // Linux before 5.18 lacks `kernel`.
  const kernel = Math.max(bytes("kernel") - bytes("slab_reclaimable"), bytes("slab_unreclaimable"));
  const shared = bytes("shmem") + bytes("sock") + kernel;
  return { total: bytes("anon") + shared, shared };
}

/** Returns the bytes that the gateway and its sandboxes can still take; infinite unless their cgroup v2 has a limit. */
export function freeMemory(own: string = cgroupOf(process.pid)): number {
  const folder = subtreeOf(own) ?? own;
  const max = Number(readCgroup(folder, "memory.max"));
  return max > 0 ? max * (1 - RESERVE) - unreclaimableMemory(folder).total : Number.POSITIVE_INFINITY;
}

/** Returns the bytes that one sandbox may have. Pure. */
export function memoryShare(free: number): number {
  return Math.max(MIN_SHARE_BYTES, Math.floor(free * FREE_FACTOR));
}

/** Returns the bytes that can be allocated, by any process, before a sandbox that has some can exceed its share. Pure. */
export function roomInShare(free: number, used: number): number {
  return Math.max(MIN_SHARE_BYTES - used, (free * FREE_FACTOR - used) / (FREE_FACTOR + 1));
}
