import { defineConfig } from "vitest/config";
import { IN_SHARED_PROCESS } from "./scripts/test/shared-options.ts";

export default defineConfig({
  test: {
    ...IN_SHARED_PROCESS,
    include: ["conformance/**/*.conformance-test.ts"],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    pool: "forks",
    // Each file starts servers and runs many checks at a time by itself.
    maxWorkers: 1,
  },
});
