import { defineConfig } from "vitest/config";

export default defineConfig({
  test: {
    include: ["*.test.ts"],
    // The external tools are slow, especially on a busy machine.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 100_000 } },
    pool: "forks",
    maxWorkers: 1,
    execArgv: ["--import", new URL("./testing/quick-ajv.js", import.meta.url).href],
  },
});
