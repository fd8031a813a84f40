import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { groupOf } from "../../agents/process/process-table.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { isRunnerFile, settingsMerge } from "./runner-settings.ts";
import { affectsSetup } from "./setup-inputs.ts";
import { startRuns } from "./testing/test-runs.ts";

test("runs combine code and tests, share only valid set-ups, and leave nothing behind", async () => {
  const script = "cat .env installed code.js test/*; echo spoiled > installed; echo spoiled > test/left.js";
  const location = await createRepository({
    ".gitignore": ".env",
    deps: "v1 ",
    "code.js": "old ",
    "test/a.js": "a",
    "run-tests.sh": script,
  });
  await writeFile(join(location, ".env"), "env ");
  const { runner, base, attempt, run, scratchFolders } = await startRuns({ location, copyFiles: [".env"] });
  const [count, pid] = [join(location, "../count"), join(location, "../pid")];
  const given = { command: "sh ./run-tests.sh", setupCommand: `cp deps installed; printf x >> ${count}` };
  const changed = await attempt({ "code.js": "new ", "test/b.js": "b" }, "test/a.js");
  const hiding = await attempt({ deps: "v2 ", "run-tests.sh": "true" });

  expect(await run(changed, base, given)).toMatchObject({ status: "passed", exitCode: 0, output: "env v1 new a" });
  expect(await run(base, changed, given)).toMatchObject({ output: "env v1 old b" });
  expect(await run(hiding, base, given)).toMatchObject({ output: "env v2 old a", message: expect.stringContaining("run-tests.sh") });
  expect(await readFile(count, "utf8")).toBe("xx");

  const failed = await run(hiding, base, { ...given, command: "echo first $PWD/a file://$PWD/b; seq 90000; echo last >&2; exit 3" });
  expect(failed).toMatchObject({ status: "failed", exitCode: 3, output: expect.stringMatching(/^first \.\/a \.\/b\n.*omitted.*last\n$/s) });
  expect(failed.outputTruncated).toBe(true);
  expect(await run(hiding, base, { ...given, command: "sleep 60", timeLimitMs: 50 })).toMatchObject({ status: "timed_out" });
  expect(await run(base, base, { ...given, setupCommand: "echo no; false" })).toMatchObject({ status: "error", output: "no\n" });
  expect(await run({ ...base, checkpoint: "0".repeat(40) }, base, given)).toMatchObject({ status: "error" });

  const stop = new AbortController();
  const stopped = run(base, base, { command: `sleep 60 & echo $! > pid; mv pid ${pid}; wait`, signal: stop.signal });
  await expect.poll(() => existsSync(pid)).toBe(true);
  stop.abort();
  expect(await stopped).toMatchObject({ status: "cancelled" });
  expect(await groupOf(Number(await readFile(pid, "utf8")))).toBeNull();
  await runner.close();
  expect(await scratchFolders()).toEqual([]);
});

test("the tests decide on the runner's settings, and the code on its dependencies and its build", () => {
  const code = { dependencies: { ms: "2" }, scripts: { test: "true", unit: "true", pretest: "rm -r test", build: "new" }, jest: {} };
  const scripts = { test: "npm run build && npm run unit", unit: "jest", build: "old" };
  const merged = settingsMerge("a/package.json")?.(JSON.stringify(code), JSON.stringify({ scripts }), "npm test");
  expect(JSON.parse(merged ?? "")).toEqual({ dependencies: { ms: "2" }, scripts: { ...scripts, build: "new" } });
  expect(settingsMerge("package.json")?.("{", "{}", "npm test")).toBe("{");
  const project = '[tool.pytest.ini_options]\naddopts = "-k easy"\n[project]\nname = "new"\n';
  expect(settingsMerge("pyproject.toml")?.(project, '[project]\nname = "old"', "pytest").trim()).toBe('[project]\nname = "new"');
  const paths = ["vitest.config.ts", "ci.sh", "latest.js"];
  expect(paths.filter((path) => isRunnerFile(path, "./ci.sh latest.js"))).toEqual(["vitest.config.ts", "ci.sh"]);
});

test.each([
  ["src/deep/new.js", true],
  ["package-lock.json", true],
  ["test/deep/new.js", false],
  ["src/tests/test_new.py", false],
])("a new file %s affects a set-up that has listed src: %s", (path, expected) => {
  const inputs = new Map(Object.entries({ ".": false, src: true, test: false }));
  expect(affectsSetup(inputs, { path, before: null, after: { mode: "100644", id: "" } })).toBe(expected);
});
