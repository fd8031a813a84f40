import { defineConfig } from "vitest/config";
import { IN_SHARED_PROCESS, PATIENT } from "./scripts/test/shared-options.ts";
import { slowestFirst } from "./scripts/test/slowest-first.ts";

const SLOWEST = [
  "server/cluster/faults.cluster-test.ts",
  "server/cluster/guard/one-agent.cluster-test.ts",
  "server/cluster/relay/messages.cluster-test.ts",
  "scripts/cluster/conformance/sample.cluster-test.ts",
  "scripts/cluster/local-cluster.cluster-test.ts",
  "server/cluster/identity/identity.cluster-test.ts",
  "server/cluster/identity/move-accounts.cluster-test.ts",
];

// Tests of several gateways. They start PostgreSQL, which has to be installed: see docs/internals/contributing.md.
export default defineConfig({
  test: {
    include: ["{server,scripts,clients,conformance}/**/*.cluster-test.ts"],
    globalSetup: "server/cluster/testing/start-postgres.ts",
    ...PATIENT,
    // Each module is loaded once, so no test may change its process.
    ...IN_SHARED_PROCESS,
    pool: "forks",
    // Twice the number of cores, because the tests wait for beats, takeovers and time limits for about half of their time.
    maxWorkers: 4,
    sequence: { sequencer: slowestFirst(SLOWEST) },
  },
});
