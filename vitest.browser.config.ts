import { defineConfig } from "vitest/config";

/** Tests that need a browser: Debian's Chromium, which `.ci/run` installs. */
export default defineConfig({
  test: {
    include: ["{clients,server,examples}/**/*.browser-test.ts"],
    // On a busy machine, everything takes many times as long.
    testTimeout: 240_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 1,
  },
});
