import { expect, test } from "vitest";
import { singleFileCommand } from "./single-file.ts";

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
