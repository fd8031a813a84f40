import { readFileSync } from "node:fs";
import { glob } from "node:fs/promises";
import { defaultExclude, defineConfig } from "vitest/config";
import { IN_SHARED_PROCESS, PATIENT } from "./scripts/test/shared-options.ts";
import { slowestFirst } from "./scripts/test/slowest-first.ts";

const FOLDERS = "{server,concordance,spec,scripts,clients,conformance,packages}";
const QUICK = `${FOLDERS}/**/*.test.ts`;
const LONG = `${FOLDERS}/**/*.long-test.ts`;
// A package of its own, with tests and tools of its own.
const exclude = [...defaultExclude, "conformance/documents/**"];

/**
 * Test files run one after the other in two processes, which load each module once. A file that changes its process (by mocks, fake
 * timers, environment variables, handlers, flags or limits) or measures its memory gets one of its own. So does one that imports JSX,
 * which only Vite can load.
 */
const NEEDS_OWN_PROCESS =
  /\bvi\.|process\.env\[[^\]]+\] = |process\.(on|memoryUsage)\(|setFlagsFromString|limitFiles\(process\.pid|\.tsx";/;
const isolated: string[] = [];
for await (const path of glob(QUICK, { exclude: ["**/node_modules/**"] })) {
  if (NEEDS_OWN_PROCESS.test(readFileSync(path, "utf8"))) isolated.push(path);
}

const SLOWEST = [
  "concordance/e2e/membership.long-test.ts",
  "concordance/e2e/durability.long-test.ts",
  "concordance/differential/differential.long-test.ts",
];

const LONG_TIMEOUTS = { testTimeout: 600_000, hookTimeout: 600_000 };

export default defineConfig({
  test: {
    ...PATIENT,
    // Tests start processes, listen on sockets and share two cores.
    pool: "forks",
    maxWorkers: 2,
    sequence: { sequencer: slowestFirst(SLOWEST) },
    projects: [
      { extends: true, test: { name: "quick", include: [QUICK], exclude: [...exclude, ...isolated], ...IN_SHARED_PROCESS } },
      { extends: true, test: { name: "isolated", include: isolated, exclude } },
      // `npm run test:long`: files that take more than 8 seconds on an idle machine, and many times that on a busy one.
      { extends: true, test: { name: "long", include: [LONG], exclude, ...LONG_TIMEOUTS, ...IN_SHARED_PROCESS } },
    ],
  },
});
