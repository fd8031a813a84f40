import { readFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { defineConfig, type Plugin, type TestProjectInlineConfiguration } from "vitest/config";
import { recordDenials } from "./scripts/test/denials.ts";
import { ListedFirst } from "./scripts/test/listed-first.ts";
import { memoryFolder } from "./scripts/test/run-folder.ts";
import { type Suite, suiteOf, testFiles } from "./scripts/test/suites.ts";

/* The name of a test file decides its project; docs/internals/testing.md has the table. */

type Options = NonNullable<TestProjectInlineConfiguration["test"]>;

/** One for each user, who cannot write to a folder that another one has created. */
const NODE_COMPILE_CACHE = process.env["NODE_COMPILE_CACHE"] ?? join(tmpdir(), `node-compile-cache-${process.getuid?.() ?? "user"}`);
// Workers inherit it. Set `TMPDIR` to test on a disk.
process.env["TMPDIR"] ??= memoryFolder() ?? tmpdir();

/** `JITTER=1` provokes races. */
const JITTER = process.env["JITTER"] === "1" ? [`--import=${new URL("scripts/test/jitter.js", import.meta.url)}`] : [];
const QUICK_AJV = new URL("conformance/documents/testing/quick-ajv.js", import.meta.url);
const SETUP = "./scripts/test/setup.ts";
const START_POSTGRES = "server/cluster/testing/start-postgres.ts";

/**
 * Options of files that run one after the other in a worker, which loads each module once. Node.js loads them as it loads the product,
 * which is faster than Vite and has no `vi.mock`.
 */
const SHARED_PROCESS: Options = {
  isolate: false,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: [SETUP],
  // Programs that tests start then strip the types of a module only once.
  env: { NODE_COMPILE_CACHE },
  // A larger young generation saves collections. Without the second flag, V8 collects the whole heap again and again while a test
  // allocates buffers.
  execArgv: ["--min-semi-space-size=16", "--external-memory-accounted-in-global-limit"],
};

/**
 * A file gets its own process if it measures or limits that process, or needs Vite, which mocks modules and loads JSX. Other files may use
 * `vi`: `setup.ts` restores timers, spies and variables after each test.
 */
const NEEDS_OWN_PROCESS = /\bvi\.(mock|resetModules)\(|process\.memoryUsage\(|getHeapSpaceStatistics|limitFiles\(process\.pid|\.tsx";/;

/** `SUITE=browser` leaves out the other suites. */
const FILES = Map.groupBy(testFiles(), suiteOf);
const filesOf = (...suites: Suite[]) => suites.flatMap((suite) => ((process.env["SUITE"] ?? suite) === suite && FILES.get(suite)) || []);

/** Returns the project `name`, and `name-isolated` for those of its files that need their own process. */
function withIsolated(name: string, include: string[], setupFiles: string[] = []): Options[] {
  const isolated = include.filter((path) => NEEDS_OWN_PROCESS.test(readFileSync(path, "utf8")));
  return [
    { ...SHARED_PROCESS, name, include, exclude: isolated, setupFiles: [SETUP, ...setupFiles] },
    { name: `${name}-isolated`, include: isolated, setupFiles },
  ];
}

/** Makes each file of pytest a test file. */
const pytestFiles: Plugin = {
  name: "pytest-files",
  load: (id) =>
    id.endsWith(".py") ? `import { testWithPytest } from "/scripts/test/script.ts"; testWithPytest(${JSON.stringify(id)});` : null,
};

/** Does for the files that Vite loads what `use-bundle.ts` does for the others. */
const denials: Plugin = { name: "denials", enforce: "pre", transform: (code, id) => ({ code: recordDenials(code, id), map: null }) };

/** Each project has its own workers, which load the gateway again, so suites share one where they can. */
const PROJECTS: Options[] = [
  ...withIsolated("unit", filesOf("unit"), ["./scripts/test/plain-user.ts"]),
  ...withIsolated("slow", filesOf("e2e", "long", "conformance", "browser", "sandbox", "s3", "agent", "runtime")),
  { ...SHARED_PROCESS, name: "cluster", include: filesOf("cluster"), globalSetup: START_POSTGRES },
  { ...SHARED_PROCESS, name: "documents", include: filesOf("documents"), execArgv: [`--import=${QUICK_AJV}`] },
  { ...SHARED_PROCESS, name: "manual", include: filesOf("manual"), testTimeout: 2_400_000 },
  { name: "python", include: filesOf("python") },
];

export default defineConfig({
  plugins: [pytestFiles, denials],
  test: {
    pool: "forks",
    execArgv: JITTER,
    setupFiles: ["./scripts/test/report-denials.ts", "./scripts/test/seed-properties.ts"],
    globalSetup: ["scripts/test/run-folder.ts", ...(process.env["ON_POSTGRES"] === "1" ? [START_POSTGRES] : [])],
    // One worker more than cores, because tests wait for processes, retries and heartbeats.
    maxWorkers: Math.min(availableParallelism(), 8) + 1,
    // Tests wait for events, so these limits only end a test that hangs.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 100_000 } },
    sequence: { sequencer: ListedFirst },
    reporters: ["default", "./scripts/test/results-reporter.ts"],
    projects: PROJECTS.map((test) => ({ extends: true, test })),
  },
});
