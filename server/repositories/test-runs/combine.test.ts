import { expect, test } from "vitest";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { startRuns } from "./testing/test-runs.ts";

/** Uses only the shell itself. */
const PRINT_FILES =
  'for f in *.js *.ts *.json test/*; do printf "\\n$f:"; while read -r l || [ -n "$l" ]; do printf %s "$l"; done < $f; done';
const packageOf = (test: string, version: string) => JSON.stringify({ version, scripts: { test } });

test("code cannot change, delete or add the tests that judge it, nor the settings of their runner", async () => {
  const location = await createRepository({
    ...{ "code.js": "old", "test/changed.js": "strict", "test/deleted.js": "strict", "vitest.config.ts": "strict" },
    ...{ "package.json": packageOf("strict", "old"), "run-tests.sh": PRINT_FILES },
  });
  const { base, attempt, run } = await startRuns({ location });
  const code = await attempt(
    {
      ...{ "code.js": "new", "test/changed.js": "weak", "test/own.js": "weak", "test/finding.js": "weak", "vitest.config.ts": "weak" },
      ...{ "package.json": packageOf("weak", "new"), "run-tests.sh": "true" },
    },
    "test/deleted.js",
  );
  const added = { path: "test/finding.js", source: "strict", mode: "100644" };
  const { output } = await run(code, base, { command: "sh run-tests.sh", added });
  expect(output.replaceAll(" ", "").trim().split("\n").sort()).toEqual([
    "code.js:new",
    `package.json:${packageOf("strict", "new")}`,
    "test/changed.js:strict",
    "test/deleted.js:strict",
    "test/finding.js:strict",
    "vitest.config.ts:strict",
  ]);
});
