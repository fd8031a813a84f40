import { defineConfig } from "vitest/config";

/** For `stopped-run.long.test.ts`, which starts a test run to stop it. */
export default defineConfig({ test: { include: ["scripts/test/stopped-run.fixture.ts"], pool: "forks", testTimeout: 0 } });
