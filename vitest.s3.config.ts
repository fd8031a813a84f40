import { defineConfig } from "vitest/config";
import { IN_SHARED_PROCESS } from "./scripts/test/shared-options.ts";

// Tests against an S3 server, which has to be installed: see docs/internals/contributing.md.
export default defineConfig({
  test: {
    ...IN_SHARED_PROCESS,
    include: ["server/**/*.s3-test.ts"],
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 100_000 } },
    retry: process.env["CI"] ? 1 : 0,
    pool: "forks",
  },
});
