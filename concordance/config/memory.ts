/**
 * Flags of Node.js for a node. Objects allocated for a call become garbage with its response. On a machine with much memory, more
 * than 100 MiB would accumulate before a collection. With so little garbage, several threads take longer to collect it than one.
 */
export const HEAP_FLAGS = ["--max-semi-space-size=4", "--no-parallel-scavenge"];

/**
 * Environment variables for the allocator of glibc. By default each thread fills its own area, and freed memory is not
 * returned to the system, which takes 10 MiB. Other allocators ignore them.
 */
export const ALLOCATOR = { MALLOC_ARENA_MAX: "2", MALLOC_MMAP_THRESHOLD_: "131072", MALLOC_TRIM_THRESHOLD_: "131072" };
