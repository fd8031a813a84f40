import { expect, test } from "vitest";
import { narrowedCommand, singleFileCommand } from "./single-file.ts";

const SCRIPTS = { test: "tsc && vitest run", preunit: "tsc", unit: "mocha -r test/env.js test/setup.js 'test/**/*.js' && eslint ." };

test.each([
  ["node --import tsx --test --test-concurrency=1 test/", "test/a.ts", "node --import tsx --test --test-concurrency=1 ./test/a.ts"],
  ["npx jest --rootDir .", "test/$(a) b.js", "npx jest --rootDir . './test/$(a) b.js'"],
  ["mocha --reporter spec --check-leaks --bail test/", "test/a.js", "mocha --reporter spec --check-leaks --bail ./test/a.js"],
  ["pytest --cov . --strict-markers tests", "tests/test_a.py", "pytest --cov . --strict-markers ./tests/test_a.py"],
  ["go test -coverpkg ./... -failfast ./...", "a_test.go", "go test -coverpkg ./... -failfast -v -count=1 -run '^(TestA|TestB)$' ./."],
  ["npm test", "a.test.ts", "npm test -- ./a.test.ts"],
  [
    "pnpm run unit",
    "test/a.js",
    'pnpm run preunit && export PATH="$PWD/node_modules/.bin:$PATH" && mocha -r test/env.js test/setup.js ./test/a.js',
  ],
  ["uv run python -m pytest -q tests -m 'not slow'", "tests/test_a.py", "uv run python -m pytest -q -m 'not slow' ./tests/test_a.py"],
  ["python -m unittest discover -s tests", "tests/test_a.py", "python -m unittest discover -s tests -p test_a.py"],
  ["go test -race ./...", "cart/a_test.go", "go test -race -v -count=1 -run '^(TestA|TestB)$' ./cart"],
  ["cargo test --workspace", "cart/tests/a.rs", "cargo test --workspace --test a"],
  ["cargo test", "src/a_test.rs", null],
  ["make test", "a.test.js", null],
  ["cd web && jest", "web/a.test.js", null],
  ["jest | tee log", "a.test.js", null],
  ["sh -c 'npx jest --ci'", "a.test.js", null],
  ["jest -c unit.json && jest -c slow.json", "a.test.js", null],
])("%s is narrowed to %s as %s", (command, path, expected) => {
  const source = "func TestA(t *testing.T) {}\nfunc TestB(t *testing.T) {}\n";
  expect(singleFileCommand(command, { path, source, mode: "100644" }, SCRIPTS)).toBe(expected);
});

test.each([
  ["pnpm -r --if-present run test", "apps/my shop/test/a.js", "cd './apps/my shop' && pnpm run test ./test/a.js"],
  ["pnpm -r --if-present run test &&\n(cd api && pytest)", "apps/my shop/a.js", "cd './apps/my shop' && pnpm run test ./a.js"],
  ["npm run test --workspaces --if-present", "apps/my shop/a.js", "cd './apps/my shop' && npm run test -- ./a.js"],
  ["pnpm test", "apps/my shop/a.js", "cd './apps/my shop' && pnpm run test ./a.js"],
  ["pnpm run all", "apps/my shop/a.js", null],
  ["pnpm -r test", "test/a.js", null],
  ["pnpm -r test --filter other", "apps/my shop/a.js", null],
  ["npm run unit", "test/a.js", "npm run unit -- ./test/a.js"],
])("in a workspace, %j is narrowed to %s as %s", async (command, path, expected) => {
  const root = { test: "pnpm -r test", preall: "tsc", all: "pnpm -r test", unit: "jest" };
  const packages: Record<string, Record<string, string>> = { ".": root, "apps/my shop": { test: "vitest run" } };
  expect(await narrowedCommand(command, { path, source: "", mode: "100644" }, async (folder) => packages[folder] ?? null)).toBe(expected);
});
