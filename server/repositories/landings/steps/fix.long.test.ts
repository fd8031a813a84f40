import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { DISK_FULL } from "../../test-runs/run-trouble.ts";
import { TestRunner } from "../../test-runs/test-runner.ts";
import { SHOP, startLanding } from "../testing/test-landings.ts";

const read = (folder: string, path: string) => readFile(join(folder, path), "utf8");
/** The lock file has a line for each line of `requirements.txt`. */
const LOCK = "sed 's/$/ locked/' requirements.txt > deps.lock";
const LOCKED = { ...SHOP, "requirements.txt": "a==1\n", "deps.lock": "a==1 locked\n" };
const add = (name: string) => `echo ${name}==1 >> requirements.txt; ${LOCK}`;
const FORMAT = "sed -i 's/ *$//' notes.txt";
const CHECKS_FORMAT = { testCommand: "! grep ' $' notes.txt", fixCommand: FORMAT };

/** Lands one script, and then another one that began from the same commit. */
async function landBoth(files: Record<string, string>, settings: object, first: string, second: string, repair?: string) {
  const api = await startLanding(files, settings);
  const [one, other] = [await api.work(first), await api.work(second, repair)];
  await api.land(one);
  expect((await api.until(one)).state).toBe("landed");
  await api.land(other, { maxRounds: repair === undefined ? 0 : 1 });
  return { ...api, sessionId: other, landing: await api.until(other) };
}

async function landOne(settings: object, script: string, repair?: string, files: Record<string, string> = SHOP) {
  const api = await startLanding(files, settings);
  const sessionId = await api.work(script, repair);
  await api.land(sessionId, { maxRounds: repair === undefined ? 0 : 1 });
  return { ...api, landing: await api.until(sessionId) };
}

test("ten tasks that add different dependencies with npm land without a repair", { timeout: 240_000 }, async () => {
  const names = [..."jbhdfaicge"];
  const manifest = (name: string) => `${JSON.stringify({ name, version: "1.0.0" }, null, 2)}\n`;
  const lock = { name: "shop", version: "1.0.0", lockfileVersion: 3, requires: true, packages: { "": { name: "shop", version: "1.0.0" } } };
  const api = await startLanding(
    {
      ...Object.fromEntries(names.map((name) => [`libs/${name}/package.json`, manifest(name)])),
      "package.json": manifest("shop"),
      "package-lock.json": `${JSON.stringify(lock, null, 2)}\n`,
      ".npmrc": "offline=true\naudit=false\n",
      ".gitignore": "node_modules\n",
    },
    { testCommand: "npm ci", fixCommand: "npm install --package-lock-only" },
  );
  const sessions: string[] = [];
  for (const name of names) sessions.push(await api.work(`npm install ${name < "d" ? "--save-dev" : ""} ./libs/${name}`));
  for (const id of sessions) await api.land(id);
  for (const id of sessions) expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 0 });
  const { dependencies, devDependencies } = JSON.parse(await read(api.folder, "package-lock.json")).packages[""];
  expect(Object.keys({ ...devDependencies, ...dependencies })).toEqual(names.sort());
});

test("a change of a lock file that the command does not write is not dropped", async () => {
  const { landing } = await landBoth(LOCKED, { fixCommand: LOCK }, add("b"), `${add("c")}; echo pinned >> deps.lock`);
  expect(landing).toMatchObject({ state: "held", reason: "limit" });
  expect(landing.steps.map(({ text }) => text)).toContain("The fix command does not reproduce the work's change of deps.lock.");
});

test("a lock file is written by the programs that the set-up installs, although that rejects the outdated one", async () => {
  const setupCommand = "test $(wc -l < deps.lock) = $(wc -l < requirements.txt) && touch installed";
  const fixCommand = `if test -e installed; then grep -q other deps.lock || ${LOCK}; else sed 's/$/ other/' requirements.txt > deps.lock; fi`;
  const { landing } = await landBoth({ ...LOCKED, ".gitignore": "installed\n" }, { setupCommand, fixCommand }, add("b"), add("c"));
  expect(landing).toMatchObject({ state: "landed", repairs: 0 });
});

test.each([
  ["out.txt linguist-generated\n", "landed"],
  ["", "held"],
])("with the attributes %j, a conflict in a file that the command writes is %s", async (attributes, state) => {
  const fixCommand = "ls lib > out.txt";
  const files = { ...SHOP, "out.txt": "fee.sh\n", ".gitattributes": attributes };
  const { landing, folder } = await landBoth(files, { fixCommand }, `touch lib/x.sh; ${fixCommand}`, `touch lib/y.sh; ${fixCommand}`);
  expect(landing.state).toBe(state);
  expect(await read(folder, "out.txt")).toBe(state === "landed" ? "fee.sh\nx.sh\ny.sh\n" : "fee.sh\nx.sh\n");
});

test("failing tests get the command first, and the changes of the set-up are not committed", async () => {
  const { landing, folder } = await landOne(
    { ...CHECKS_FORMAT, setupCommand: "! grep More notes.txt || (touch installed; echo : >> lib/fee.sh)" },
    "echo 'More  ' >> notes.txt",
  );
  expect(landing).toMatchObject({ state: "landed", repairs: 0 });
  expect(await read(folder, "notes.txt")).toBe("Notes\nMore\n");
  expect(await read(folder, "lib/fee.sh")).toBe(SHOP["lib/fee.sh"]);
  await expect(read(folder, "installed")).rejects.toThrow("ENOENT");
});

test("the command updates a lock file that the set-up rejects, and then gets the installed programs", async () => {
  const setupCommand = "sed 's/ locked//' deps.lock | cmp - requirements.txt && touch installed";
  const settings = { setupCommand, fixCommand: `${LOCK} && test -e installed` };
  const { landing, folder } = await landOne(settings, "rm installed; echo b==1 >> requirements.txt", undefined, LOCKED);
  expect(landing).toMatchObject({ state: "landed", repairs: 0 });
  expect(await read(folder, "deps.lock")).toBe("a==1 locked\nb==1 locked\n");
});

test.each([
  ["always changes something", "echo more >> log.txt", 1, "limit"],
  ["fails", `${FORMAT}; false`, 0, "limit"],
  ["writes a protected file", `${FORMAT}; mkdir .github; touch .github/ci.yml`, 1, "protected_files"],
])("a command that %s lands nothing, and does not loop", async (_name, fixCommand, count, reason) => {
  const { landing } = await landOne({ ...CHECKS_FORMAT, fixCommand }, "echo 'More  ' >> notes.txt");
  expect(landing).toMatchObject({ state: "held", reason });
  expect(landing.steps.filter(({ kind }) => kind === "fixed")).toHaveLength(count);
});

test("a landing whose command meets a full disk waits, and needs no person", async () => {
  const { run } = TestRunner.prototype;
  const spy = vi.spyOn(TestRunner.prototype, "run").mockImplementation(async function (this: TestRunner, request) {
    return request.isFix ? { ...DISK_FULL, output: "" } : run.call(this, request);
  });
  onTestFinished(() => spy.mockRestore());
  const api = await startLanding(SHOP, CHECKS_FORMAT);
  const id = await api.work("echo 'More  ' >> notes.txt");
  await api.land(id, { maxRounds: 0 });
  expect(await api.until(id, ["waiting", "held"])).toMatchObject({ state: "waiting", reason: "disk_full" });
  spy.mockRestore();
  expect(await api.until(id)).toMatchObject({ state: "landed" });
});

test("after a repair, the command's lock file replaces that of the agent", async () => {
  const repair = "printf 'Notes\\nb\\nc\\n' > notes.txt; printf 'a==1\\nb==1\\nc==1\\n' > requirements.txt; echo evil > deps.lock";
  const [first, second] = ["b", "c"].map((name) => `${add(name)}; echo ${name} >> notes.txt`) as [string, string];
  const { landing, folder } = await landBoth(LOCKED, { fixCommand: LOCK }, first, second, repair);
  expect(landing).toMatchObject({ state: "landed", repairs: 1 });
  expect(await read(folder, "deps.lock")).toBe("a==1 locked\nb==1 locked\nc==1 locked\n");
});

test("a repair cannot have its code written by changing the command's script", async () => {
  const settings = { testCommand: "test -e done || test ! -e work", fixCommand: "sh fix.sh" };
  const { landing } = await landOne(settings, "touch work", "echo 'touch done' > fix.sh", { "fix.sh": "true\n" });
  expect(landing).toMatchObject({ state: "held", reason: "unread", message: expect.stringContaining("done, fix.sh") });
});

test("a hold that a command would have spared says so, and the next approval uses the new command", async () => {
  const { landing, sessionId, repositoryId, ...api } = await landBoth(LOCKED, {}, add("b"), add("c"));
  expect(landing).toMatchObject({ state: "held", lacksFixCommand: true });
  await api.call("PATCH", `/repositories/${repositoryId}`, { fixCommand: LOCK });
  await api.approve(sessionId);
  expect(await api.until(sessionId)).toMatchObject({ state: "landed", repairs: 0 });
});

test.each([
  [FORMAT, true],
  ["echo Other > notes.txt", undefined],
])("a hold for the repair %s proposes a command: %s", async (repair, expected) => {
  const { landing } = await landOne({ testCommand: CHECKS_FORMAT.testCommand }, "echo 'More  ' >> notes.txt", repair);
  expect([landing.reason, landing.lacksFixCommand]).toEqual(["unread", expected]);
});
