/*
 * Settings of the gateway and its agent host that only work when a process starts. `serve.js` replaces its process to apply them.
 * `scripts/start.sh` and the systemd unit repeat them, which saves that step.
 */

/**
 * Flags of Node.js. By default each thread accumulates up to 128 MiB of short-lived objects before a collection. With as little
 * garbage as here, several threads take longer to collect it than one.
 */
export const HEAP_FLAGS = ["--max-semi-space-size=4", "--no-parallel-scavenge"];
const SIZE = /semi.space.size/;

/** Returns `HEAP_FLAGS` without the size, if `NODE_OPTIONS` has one: a flag would override it. Pure. */
export function heapFlagsBeside(nodeOptions = ""): string[] {
  return SIZE.test(nodeOptions) ? HEAP_FLAGS.filter((flag) => !SIZE.test(flag)) : HEAP_FLAGS;
}

/** Variables that make the allocator of glibc share its arenas between threads, and return freed memory. Others ignore them. */
export const ALLOCATOR = { MALLOC_ARENA_MAX: "2", MALLOC_MMAP_THRESHOLD_: "1048576", MALLOC_TRIM_THRESHOLD_: "1048576" };
