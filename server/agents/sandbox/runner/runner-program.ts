import { fileURLToPath } from "node:url";

export const RUNNER = fileURLToPath(new URL("./runner.mjs", import.meta.url));
/** The runner mostly copies bytes. These options of Node.js save memory and threads. */
export const RUNNER_OPTIONS = ["--max-semi-space-size=1", "--v8-pool-size=1"];
