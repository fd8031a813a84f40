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
