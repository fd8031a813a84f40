import { mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SetupFiles } from "./setup-files.ts";
import { writeSetup } from "./setup-record.ts";
import { FILES, testWorkspace } from "./testing/test-workspace.ts";

const SETUP = `mkdir -p node_modules/a data .venv/bin keys; echo a > node_modules/a/index.js; head -c 70000 /dev/zero > data/seed
  pwd > .venv/bin/activate; echo $$ > keys/key; echo example > .env; ln -s data link`;
const BUILT = [".venv", "data", "node_modules"];

async function setUp({ isAlone = true, report = "" } = {}) {
  const { layout, sh } = await testWorkspace();
  mkdirSync(`${layout.workspace("a")}/copied`);
  const first = { ".gitignore": "data\nkeys\ntarget\ncopied\nnotes\n.env\n", "copied/a": "a".repeat(70_000), old: "old" };
  for (const [path, text] of Object.entries(first)) writeFileSync(`${layout.workspace("a")}/${path}`, text);
  const files = new SetupFiles(layout, "a");
  const run = () =>
    files.during(
      async () => sh(SETUP),
      () => isAlone,
    );
  await run();
  await writeSetup(layout, "a", { command: SETUP, report });
  // The clock of the file system has to pass the end of the set-up.
  do writeFileSync(`${layout.root}/tick`, "a");
  while (statSync(`${layout.root}/tick`).mtimeMs <= statSync(layout.setupRecord("a")).mtimeMs);
  const removed = async (tracked = "") => {
    const before = readdirSync(layout.workspace("a")).sort();
    await files.reduce((folder) => folder === tracked, new AbortController().signal);
    const after = readdirSync(layout.workspace("a")).sort();
    return before.filter((name) => !after.includes(name));
  };
  return { layout, sh, files, run, removed };
}

test.each([
  ["mkdir notes; head -c 70000 /dev/zero > notes/a", BUILT],
  ["mkdir node_modules/.cache .venv/bin/__pycache__; touch node_modules/.cache/a .venv/bin/__pycache__/a", BUILT],
  ["touch node_modules/.package-lock.json", BUILT],
  ["mkdir node_modules/b; touch node_modules/b/index.js node_modules/.package-lock.json", [".venv", "data"]],
  ["echo patch >> node_modules/a/index.js; sleep 0.02; touch node_modules/.package-lock.json", [".venv", "data"]],
  ["echo patch >> node_modules/a/index.js; touch node_modules/CACHEDIR.TAG", [".venv", "data"]],
  ["rm node_modules/a/index.js", [".venv", "data"]],
  ["chmod +x node_modules/a/index.js", [".venv", "data"]],
  ["cp -p old node_modules/a/index.js", [".venv", "data"]],
  ["ln node_modules/a/index.js linked", BUILT],
  ["mkdir target; touch target/CACHEDIR.TAG", [...BUILT, "target"]],
  ["touch .venv/CACHEDIR.TAG .venv/bin/added", ["data", "node_modules"]],
  ["echo patch >> node_modules/a/index.js", [".venv", "data"]],
  ["echo row >> data/seed", [".venv", "node_modules"]],
  ["mv old data/", [".venv", "node_modules"]],
  ["mv copied data/", [".venv", "node_modules"]],
  ["rm -r data; ln -s copied data", [".venv", "node_modules"]],
])("after `%s`, only %j can be rebuilt", async (change, expected) => {
  const { sh, removed } = await setUp();
  sh(change);
  expect(await removed()).toEqual(expected);
});

test("folders stay if the set-up has failed, if a terminal may have created them, or if they have tracked files", async () => {
  expect(await (await setUp({ report: "failed" })).removed()).toEqual([]);
  expect(await (await setUp({ isAlone: false })).removed()).toEqual([".venv", "node_modules"]);
  expect(await (await setUp()).removed("node_modules")).toEqual([".venv", "data"]);
});

test.each(["this", "an earlier"])("repeating a set-up of %s release overwrites nothing, however often", async (release) => {
  const { layout, sh, files, run, removed } = await setUp();
  if (release !== "this") rmSync(layout.setupFiles("a"));
  sh("echo mine > .env; chmod 600 .env; echo row >> data/seed; touch -h link");
  const before = sh(FILES);
  for (const _round of [1, 2]) {
    expect([await files.isDue(), await removed(), await files.isDue()]).toEqual([false, [".venv", "node_modules"], true]);
    await run();
    await files.settle();
    expect(sh(FILES)).toBe(before);
  }
});

test("what is saved during a repeated run stays, and what an editor writes meanwhile is set aside", async () => {
  const { sh, files, removed } = await setUp();
  await removed();
  const command = async () => {
    sh(SETUP);
    for (const path of [".env", "keys/key"]) await files.saving(async () => ({ path, output: sh(`echo saved > ${path}`) }));
    sh("echo editor > .env");
  };
  await files.during(command, () => true);
  expect(sh("cat .env keys/key .git/diminuendo-replaced/.env")).toBe("saved\nsaved\neditor\n");
});

test("a file still counts as edited after a repeated run, and no other one does", async () => {
  const { sh, files, run, removed } = await setUp();
  expect(await files.edited()).toEqual([]);
  // The clock of a file system advances in steps of up to 10 ms.
  sh("sleep 0.02; echo mine > .env");
  await removed();
  await run();
  expect(await files.edited()).toEqual([".env"]);
});

test("a file whose folder a repeated run has replaced is set aside", async () => {
  const { sh, files, removed } = await setUp();
  const run = (command: string) =>
    files.during(
      async () => sh(command),
      () => true,
    );
  await run("mkdir a b; echo one > a/file; echo two > b/file");
  sh("touch node_modules/.package-lock.json");
  await removed();
  await run("rm -r a b; ln -s keys a; touch b");
  expect(sh("cd .git/diminuendo-replaced; cat a/file b/file")).toBe("one\ntwo\n");
});

test("a folder that a repeated run has left incomplete is completed by the next one", async () => {
  const { sh, files, run, removed } = await setUp();
  await removed();
  await files.during(
    async () => sh("mkdir data node_modules; echo part > data/seed"),
    () => false,
  );
  sh("echo mine > data/notes");
  await run();
  await files.settle();
  expect(await removed()).toEqual([".venv", "node_modules"]);
  expect(sh("wc -c < data/seed; cat data/notes")).toBe("70000\nmine\n");
});

test("a patch stays after the command has run again in its folder", async () => {
  const { sh, files, removed } = await setUp();
  sh("echo patch > node_modules/a/index.js");
  await files.during(
    async () => sh("touch node_modules/b"),
    () => true,
  );
  expect(await removed()).toEqual([".venv"]);
});

test("a run that never ended has overwritten nothing after the next one", async () => {
  const { sh, files, run, removed } = await setUp();
  sh("echo mine > .env; echo row >> data/seed");
  const before = sh(FILES);
  await removed();
  await new Promise(
    (ran) =>
      void files.during(
        () => new Promise(() => ran(sh(SETUP))),
        () => true,
      ),
  );
  await run();
  expect(sh(FILES)).toBe(before);
});

test.each(["this", "an earlier"])("after a move, a virtual environment of %s release is created again", async (release) => {
  const { layout, sh } = await setUp();
  if (release !== "this") rmSync(layout.setupFiles("a"));
  sh("touch .venv/bin/added; echo mine > .env");
  const moved = await testWorkspace();
  rmSync(moved.layout.sessions, { recursive: true });
  renameSync(layout.sessions, moved.layout.sessions);
  await new SetupFiles(moved.layout, "a").during(
    async () => moved.sh(SETUP),
    () => true,
  );
  expect(moved.sh("cat .venv/bin/activate .env")).toBe(moved.sh("pwd; echo mine"));
  expect(moved.sh("ls .git/diminuendo-replaced/.venv-*/bin")).toBe("activate\nadded\n");
});
