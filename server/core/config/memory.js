import { withoutPipes } from "./env-files.js";

/**
 * Flags of Node.js for the gateway and its agent host. By default each thread accumulates up to 128 MiB of short-lived objects
 * before a collection. With as little garbage as here, several threads take longer to collect it than one.
 */
export const HEAP_FLAGS = ["--max-semi-space-size=4", "--no-parallel-scavenge"];

/** Variables that make the allocator of glibc share its arenas between threads, and return freed memory. Others ignore them. */
const ALLOCATOR = { MALLOC_ARENA_MAX: "2", MALLOC_MMAP_THRESHOLD_: "1048576", MALLOC_TRIM_THRESHOLD_: "1048576" };
const ENTRY = /(?<=\/server\/)(main\.[jt]s|serve\.js)$/;

/**
 * Replaces the process by one with the settings that only work at startup. Does nothing if the operator has sized the heap, or
 * if a debugger, a supervisor's channel or an importing program would be lost.
 *
 * @param {NodeJS.Process} process
 */
export function applyMemorySettings({ argv, channel, env, execArgv, execPath, execve, platform }) {
  const [, entry = "", ...args] = argv;
  if (execve === undefined || platform === "win32" || channel !== undefined || !ENTRY.test(entry)) return;
  if (/semi.space.size|--inspect/.test(`${execArgv} ${env["NODE_OPTIONS"]}`)) return;
  const next = withoutPipes({ execArgv, env });
  execve(execPath, [execPath, ...next.execArgv, ...HEAP_FLAGS, entry.replace(ENTRY, "serve.js"), ...args], { ...ALLOCATOR, ...next.env });
}
