import { defineConfig } from "vitest/config";
import { IN_SHARED_PROCESS } from "./scripts/test/shared-options.ts";

/** Tests that need a browser: Debian's Chromium, which `.ci/run` installs. */
export default defineConfig({
  test: {
    ...IN_SHARED_PROCESS,
    include: ["{clients,server,examples}/**/*.browser-test.ts"],
    // On a busy machine, everything takes many times as long.
    testTimeout: 240_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 1,
  },
});
