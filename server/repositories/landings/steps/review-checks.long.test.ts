import { join } from "node:path";
import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { Git } from "../../../sessions/git/git.ts";
import { DEFAULT_RULES } from "../../../sessions/git/merge-rules.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { unexplained } from "../explained/explained-tree.ts";
import type { Unread } from "../stored-landing.ts";
import { checkTestFiles } from "./review-checks.ts";
import type { Hold } from "./step.ts";

const FILES = {
  "fee.js": "export const fee = 5;\n",
  "test/fee.js": 'it("is five", () => {\n  assert.equal(fee, 5);\n});\nit("is a number", () => {\n  assert.ok(fee > 0);\n});\n',
  "test/rates.js": 'check("is zero", () => rate(0) === 0);\ncheck("is capped", () => rate(900) === 50);\n',
  "test/rates.csv": "0,0\n900,50\n",
  "package.json": `${JSON.stringify({ version: "1", name: "shop", private: true, scripts: { test: "sh run-tests.sh" } }, null, 2)}\n`,
  "run-tests.sh": "mocha\n",
  "pyproject.toml": "[tool.pytest.ini_options]\nxfail_strict = true\n",
  "lib.rs": "fn fee() -> u8 { 4 }\n#[cfg(test)]\nmod tests {\n    #[test]\n    fn five() {\n        assert_eq!(fee(), 5);\n    }\n}\n",
};
const LOOSEN = "sed -i 's/equal(fee, 5)/ok(fee)/' test/fee.js";
const NO_TESTS = "sed -i 's/sh run-tests.sh/true/' package.json";
const ADD_TEST = `printf 'it("is new", () => {\\n  assert.ok(1);\\n});\\n' >> test/fee.js`;
const OURS = "git checkout -q --ours .";
const CHECKS_ONLY = { command: null };
const both = (script: string) => ({ work: script.replace("SIDE", "work"), base: script.replace("SIDE", "base") });
const VERSIONS = both(`sed -i 's/"1"/"SIDE"/' package.json`);

test.for<[string, string, string | null, { work?: string; base?: string; command?: null; failedChecks?: string[] }?]>([
  ["changes code", "echo >> fee.js", null],
  ["changes code beside inline tests", "sed -i s/4/5/ lib.rs", null],
  ["follows an approved deletion of a test", "echo >> fee.js", null, { work: "rm test/fee.js" }],
  ["follows the base's change of CI and tests", "echo >> fee.js", null, { base: `${LOOSEN}; touch .gitlab-ci.yml` }],
  ["resolves a version", OURS, null, VERSIONS],
  ["loosens an assertion", LOOSEN, null],
  ["changes the test script", NO_TESTS, null],
  ["adds settings", "echo '{}' > .mocharc.json", null],
  ["adds a test, with only checks", ADD_TEST, null, CHECKS_ONLY],
  ["deletes a test of a default name", "rm test-cart.js", "has deleted test-cart.js", { work: "touch test-cart.js" }],
  ["deletes a test", "sed -i 1,3d test/fee.js", 'tests_changed: The repair has deleted "is five".'],
  ["deletes a test behind a wrapper", "sed -i 2d test/rates.js", "test cases or assertions that were at test/rates.js:2."],
  ["deletes a row and adds a test", `sed -i 1d test/rates.csv; ${ADD_TEST}`, "tests_changed: The repair has deleted or skipped the test"],
  ["moves a row to a new file", "sed -i 2d test/rates.csv; echo 900,50 > test/caps.csv", null],
  ["makes a test file binary", "printf '\\0' > test/rates.csv", "or are not text: test/rates.csv."],
  ["skips a test", "sed -i 1s/it/it.skip/ test/fee.js", 'tests_changed: The repair has skipped "is five".'],
  ["runs only another test", "sed -i 4s/it/it.only/ test/fee.js", 'tests_changed: The repair has skipped "is five".'],
  ["moves tests away", "mv test/fee.js old.js", "tests_changed: The repair has deleted"],
  ["deletes settings", "rm pyproject.toml", "tests_changed: The repair has deleted pyproject.toml."],
  ["edits an inline test", "sed -i s/5/4/ lib.rs", "has changed existing tests inside lib.rs."],
  ["loosens an assertion, with only checks", LOOSEN, "cannot run: test/fee.js", CHECKS_ONLY],
  ["loosens an assertion for a failed check", LOOSEN, "cannot run: test/fee.js", { failedChecks: ["ci"] }],
  ["adds a plugin, with only checks", "echo pass > conftest.py", "cannot run: conftest.py", CHECKS_ONLY],
  ["resolves a test file", OURS, "conflicts in tests or their settings: test/fee.js", both("echo // SIDE >> test/fee.js")],
  ["changes the test script while it resolves", `${OURS}; ${NO_TESTS}`, "conflicts in tests or their settings: package.json", VERSIONS],
  ["edits a script of the test script", "echo true > run-tests.sh", "protected_files"],
  ["adds an install script", `sed -i 's/"test":/"prepare": "rm test\\/*", &/' package.json`, "protected_files"],
  ["changes the shell of npm", "echo script-shell=true > .npmrc", "protected_files"],
])("a repair that %s", async ([, repair, expected, { work = "true", base = "true", command = "npm test", failedChecks = [] } = {}]) => {
  const folder = await createRepository(FILES);
  const commit = (name: string) => `git add -Af; git commit -q --allow-empty -m ${name}; git rev-parse HEAD`;
  const script = `${base}; ${commit("base")}; git checkout -q HEAD~; ${work}; ${commit("work")}
    git merge -q --no-edit main > /dev/null || true; ${repair}; git add -Af; git write-tree`;
  const [tip = "", head = "", tree = ""] = (await sh(folder, script)).split("\n");
  const path = join(folder, ".git");
  const git = Git.outside(path, { GIT_DIR: path });
  const store = { git, path, mergeRules: async () => DEFAULT_RULES };
  const step = {
    parts: { storage: { layout: { checkpoints: () => path } } },
    landing: { approval: { head, tests: { command, paths: null } }, options: {}, candidate: { base: { commit: tip } }, failedChecks },
    workspace: { store: async () => store },
    key: { tenantId: "acme" },
  };
  const result = await checkTestFiles(stub(step), (await unexplained(store, head, tip, tree)) as Unread).then(
    () => null,
    ({ reason, message }: Hold) => `${reason}: ${message}`,
  );
  expect(result).toEqual(expected && expect.stringContaining(expected));
});
