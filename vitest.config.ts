import { globSync, readFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { defaultExclude, defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { memoryFolder } from "./scripts/test/memory-folder.ts";
import { slowestFirst } from "./scripts/test/slowest-first.ts";

/* The name of a test file decides its project; docs/internals/contributing.md has the table. */

type Options = NonNullable<TestProjectInlineConfiguration["test"]>;

const NODE_COMPILE_CACHE = process.env["NODE_COMPILE_CACHE"] ?? join(tmpdir(), "node-compile-cache");
// Workers inherit it. Set `TMPDIR` to test on a disk.
process.env["TMPDIR"] ??= memoryFolder() ?? tmpdir();

/** `JITTER=1` provokes races. */
const JITTER = process.env["JITTER"] === "1" ? [`--import=${new URL("scripts/test/jitter.js", import.meta.url)}`] : [];
const START_POSTGRES = "server/cluster/testing/start-postgres.ts";
const WORKERS = 2;
const FOLDERS = "{server,concordance,spec,scripts,clients,conformance,packages,examples}";
/** `conformance/documents` is a package with its own tools and configuration. */
const EXCLUDED = [...defaultExclude, "conformance/documents/**"];
const END_TO_END = [`${FOLDERS}/**/e2e/**/*.test.ts`, "server/test/**/*.test.ts", `${FOLDERS}/**/*.e2e-test.ts`];

/** These start first, so that none of them runs alone at the end. */
const SLOWEST = [
  "concordance/e2e/membership.long-test.ts",
  "concordance/e2e/durability.long-test.ts",
  "concordance/differential/differential.long-test.ts",
  "server/cluster/faults.cluster-test.ts",
  "server/cluster/guard/one-agent.cluster-test.ts",
  "server/cluster/relay/messages.cluster-test.ts",
  "scripts/cluster/conformance/sample.cluster-test.ts",
  "scripts/cluster/local-cluster.cluster-test.ts",
  "server/cluster/identity/identity.cluster-test.ts",
];

/**
 * Options of files that run one after the other in a worker, which loads each module once. Node.js loads them as it loads the product,
 * which is faster than Vite and has no `vi.mock`.
 */
const SHARED_PROCESS: Options = {
  isolate: false,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: ["./scripts/test/setup.ts"],
  // Programs that tests start then strip the types of a module only once.
  env: { NODE_COMPILE_CACHE },
  // A larger young generation saves collections.
  execArgv: ["--min-semi-space-size=16"],
};

/**
 * A file gets its own process if it changes that process (by mocks, fake timers, environment variables, handlers, flags or limits),
 * measures its memory, or imports JSX, which only Vite can load.
 */
const NEEDS_OWN_PROCESS =
  /\bvi\.|process\.env\[[^\]]+\] = |process\.(on|memoryUsage)\(|setFlagsFromString|limitFiles\(process\.pid|\.tsx";/;

/** Returns the project `name`, and `name-isolated` for those of its files that need their own process. */
function withIsolated(name: string, include: string[], exclude: string[], options: Options = {}): Options[] {
  const isolated = globSync(include, { exclude }).filter((path) => NEEDS_OWN_PROCESS.test(readFileSync(path, "utf8")));
  return [
    { ...SHARED_PROCESS, name, include, exclude: [...exclude, ...isolated], ...options },
    { name: `${name}-isolated`, include: isolated, exclude, ...options },
  ];
}

/** Returns the project of the files `*.NAME-test.ts`. */
function suite(name: string, options: Options = {}): Options {
  return { ...SHARED_PROCESS, name, include: [`${FOLDERS}/**/*.${name}-test.ts`], exclude: EXCLUDED, ...options };
}

const PROJECTS: Options[] = [
  // One worker more than cores, because tests of retries and timeouts wait.
  ...withIsolated("unit", [`${FOLDERS}/**/*.test.ts`], [...EXCLUDED, ...END_TO_END], {
    maxWorkers: Math.min(availableParallelism(), 8) + 1,
  }),
  ...withIsolated("e2e", END_TO_END, EXCLUDED),
  suite("long", { testTimeout: 600_000, hookTimeout: 600_000 }),
  suite("s3"),
  suite("sandbox"),
  suite("browser", { maxWorkers: 1 }),
  // Each file starts servers and runs many checks at a time.
  suite("conformance", { maxWorkers: 1 }),
  // The tests wait for heartbeats, takeovers and timeouts for about half of their time.
  suite("cluster", { maxWorkers: 4, globalSetup: START_POSTGRES }),
];

export default defineConfig({
  test: {
    pool: "forks",
    execArgv: JITTER,
    globalSetup: ["scripts/test/run-folder.ts", ...(process.env["ON_POSTGRES"] === "1" ? [START_POSTGRES] : [])],
    maxWorkers: WORKERS,
    // Tests wait for events, so these limits only end a test that hangs.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 100_000 } },
    sequence: { sequencer: slowestFirst(SLOWEST) },
    // Only projects with the same number of workers can run together.
    projects: PROJECTS.map((test) => ({ extends: true, test: { ...test, sequence: { groupOrder: Number(test.maxWorkers ?? WORKERS) } } })),
  },
});
