import { defineConfig } from "vitest/config";

// Tests of several gateways. They start PostgreSQL, which has to be installed: see docs/contributing.md.
export default defineConfig({
  test: {
    include: ["{server,identity,scripts,clients,conformance,compatibility}/**/*.cluster-test.ts"],
    globalSetup: "server/cluster/testing/start-postgres.ts",
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 100_000 } },
    retry: process.env["CI"] ? 1 : 0,
    pool: "forks",
    maxWorkers: 2,
    // Each module is loaded once, so no test may change its process.
    isolate: false,
  },
});
