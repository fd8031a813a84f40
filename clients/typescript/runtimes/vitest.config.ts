import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** Tests of the packages on the runtimes installed in this folder. */
export default defineConfig({
  root: fileURLToPath(new URL("./", import.meta.url)),
  test: {
    include: ["*.runtime-test.ts"],
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 100_000 } },
    pool: "forks",
    maxWorkers: 1,
  },
});
