import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * Options of test files that share a process. Node.js loads them as it loads the product, which is faster than by Vite and has no
 * `vi.mock`. A larger young generation saves collections.
 */
export const IN_SHARED_PROCESS = {
  isolate: false,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: [fileURLToPath(new URL("./setup.ts", import.meta.url))],
  // Programs that tests start then strip the types of a module only once.
  env: { NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"] ?? join(tmpdir(), "node-compile-cache") },
  execArgv: ["--min-semi-space-size=16"],
};

/** Time limits and retries for a machine that may be slow. */
export const PATIENT = {
  // What takes so long hangs. Many tests start processes, and a machine may be slow.
  testTimeout: 300_000,
  hookTimeout: 300_000,
  // `expect.poll` waits for an event, not for a time.
  expect: { poll: { timeout: 100_000 } },
  // What fails by the load of a shared machine alone passes the second time. The report marks it.
  retry: process.env["CI"] ? 1 : 0,
};
