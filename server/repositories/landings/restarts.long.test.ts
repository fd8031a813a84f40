import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { startGithub } from "../hosts/github/testing/mock-github-host.ts";
import { createGates, entriesOf, writeHooks } from "./testing/gates.ts";
import { ADD_CALLER, landingAgents, landingClient, RENAME, SHOP, TEST_COMMAND, USE_NEW_NAME } from "./testing/test-landings.ts";

/** Starts a gateway process with a folder and its remote, whose hooks have gates. */
async function start(setUp = "true") {
  const [dataDir, remote, folder, gates] = await Promise.all([temporaryFolder(), temporaryFolder(), createRepository(SHOP), createGates()]);
  await sh(folder, `git clone -q --bare . ${remote}; git remote add origin ${remote}; git fetch -q; git branch -qu origin/main; ${setUp}`);
  for (const name of ["pre-merge-commit", "post-merge", "pre-commit", "post-commit"])
    writeHooks(join(folder, ".git"), { [name]: gates.at(name) });
  for (const name of ["pre-receive", "post-receive"]) writeHooks(remote, { [name]: gates.at(name) });
  const AGENTS_FILE = join(dataDir, "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify(landingAgents()));
  const gateway = await GatewayProcess.start({ dataDir, env: { AGENTS_FILE, SANDBOX: "off", INTEGRATION_NETWORKS: "127.0.0.1" } });
  const api = landingClient(gateway);
  const testCommand = `${gates.at("test")}; ${TEST_COMMAND}`;
  const { id: repositoryId } = await api.post("/repositories", { kind: "folder", location: folder, testCommand });
  const reached = (name: string) => gates.reached(name, () => api.call("GET", "/landings"));
  /** Kills the gateway at one gate, and restarts it with another one closed. */
  async function killAt(name: string, next?: string): Promise<void> {
    await reached(name);
    await gateway.kill();
    if (next !== undefined) gates.close(next);
    await gateway.restart();
    gates.open(name);
  }
  return { api, gateway, folder, remote, gates: { ...gates, reached }, repositoryId, killAt };
}

test("a kill in each phase repeats no prompt, no commit and no merge", async () => {
  const { api, folder, gates, repositoryId, killAt } = await start();
  const first = await api.work(repositoryId, RENAME);
  const id = await api.work(repositoryId, ADD_CALLER, `${gates.at("turn")}; ${USE_NEW_NAME}`);
  gates.close("test");
  await api.land(first, { commitMessage: "Rename" });
  await api.land(id);
  await gates.reached("test");
  expect(await api.latest(id)).toMatchObject({ state: "queued" });
  await killAt("test", "pre-merge-commit");

  // The repair: the update of the session's branch, the turn, and the commit.
  await gates.reached("pre-merge-commit");
  gates.close("post-merge");
  gates.open("pre-merge-commit");
  await killAt("post-merge", "turn");
  await killAt("turn", "pre-commit");
  await killAt("pre-commit", "post-commit");
  await killAt("post-commit", "pre-merge-commit");

  // The merge, before and after it has written the folder.
  await gates.reached("pre-merge-commit");
  expect(await entriesOf(folder)).toEqual(["Rename"]);
  await killAt("pre-merge-commit", "post-merge");
  await gates.reached("post-merge");
  const commit = await sh(folder, "git rev-parse main; git commit -q --allow-empty -m Later");
  await killAt("post-merge");

  expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 1, commit });
  expect(await entriesOf(folder)).toEqual(["Rename", "Work", "Later"]);
  expect(await sh(folder, `git status --short; ${TEST_COMMAND}; git rev-list --count --grep=Repair main`)).toBe("1");
  expect(await api.events(id, "turn_started")).toHaveLength(2);
  await expect.poll(() => api.call("GET", `/sessions/${id}`), PATIENT).toMatchObject({ archived: true, landing: { state: "landed" } });
});

test("a kill before and after a server stores the push gives one entry, which a late stop reports", async () => {
  const { api, folder, remote, gates, repositoryId, killAt } = await start();
  const id = await api.work(repositoryId, ADD_CALLER);
  await sh(folder, "git commit -q --allow-empty -m Other; git push -q");
  gates.close("pre-receive");
  await api.land(id, { way: "remote" });
  await killAt("pre-receive", "post-receive");
  await gates.reached("post-receive");
  expect(await api.stop(id)).toMatchObject({ state: "merging" });
  await killAt("post-receive");
  expect(await api.until(id)).toMatchObject({ state: "landed", commit: await sh(remote, "git rev-parse main") });
  expect(await entriesOf(remote)).toEqual(["Other", "Work"]);
});

test("a kill during the tests and the write of a batch merges each landing once", async () => {
  const { api, folder, gates, repositoryId, killAt } = await start();
  const ids: string[] = [];
  for (const name of "abcd") ids.push(await api.work(repositoryId, `touch ${name}`));
  gates.close("test");
  for (const [index, id] of ids.entries()) {
    await api.land(id, { commitMessage: "abcd".charAt(index) });
    await gates.reached("test");
  }
  await gates.next("test");
  await killAt("test", "pre-merge-commit");
  // The leader has passed its hook, and the first member is in its own.
  await gates.reached("pre-merge-commit");
  await gates.next("pre-merge-commit");
  await killAt("pre-merge-commit", "post-merge");
  await killAt("post-merge");
  const landings = await Promise.all(ids.map((id) => api.until(id)));
  expect(landings.map(({ commit }) => commit).join("\n")).toBe(await sh(folder, "git rev-list --first-parent --reverse -4 main"));
  expect([await entriesOf(folder), await sh(folder, "git reflog main | grep -c merge")]).toEqual([[..."abcd"], "2"]);
});

test("a kill while a pull request is opened, checked and merged opens and merges one", async () => {
  const [{ api, gateway }, { github, repository, kind, location, token }] = await Promise.all([start(), startGithub()]);
  repository.rules = {};
  await api.call("PUT", "/credentials/host", { value: token });
  const id = await api.work((await api.post("/repositories", { kind, location, credential: "host" })).id, "echo New > new.txt");
  const kills = [/^POST .*pulls$/, /^GET .*\/commits\//, /^PUT .*merge$/];
  let killed = 0;
  // The host still carries out the request, whose response is lost.
  github.routes.unshift(async ({ method, path }) => {
    if (!kills[0]?.test(`${method} ${path}`)) return undefined;
    kills.shift();
    await gateway.kill();
    killed++;
    return undefined;
  });
  await api.land(id);
  for (const step of [1, 2, 3]) {
    await expect.poll(async () => killed === step || JSON.stringify(await api.latest(id)), PATIENT).toBe(true);
    if (step === 2) repository.checks.report(repository.pull(1).commit, { context: "test", state: "success" });
    await gateway.restart();
  }
  expect(await api.until(id)).toMatchObject({ state: "landed", commit: repository.git("rev-parse", "main") });
  expect(repository.git("rev-list", "--first-parent", "--count", "main")).toBe("2");
  expect(await api.call("GET", `/sessions/${id}`)).toMatchObject({ pullRequest: { number: 1, state: "merged" } });
});

test("if git is killed while it writes the folder, the files are restored and the landing is held", async () => {
  const filter = "if rm .git/kill 2>/dev/null; then kill -9 $PPID; fi; cat";
  const { api, folder, repositoryId } = await start(
    `git config filter.kill.smudge '${filter}'; echo 'tests/* filter=kill' > .git/info/attributes`,
  );
  const id = await api.work(repositoryId, RENAME);
  await sh(folder, "touch .git/kill");
  await api.land(id);
  expect(await api.until(id)).toMatchObject({ state: "held", message: expect.stringContaining("index.lock") });
  expect([await entriesOf(folder), await sh(folder, "rm .git/index.lock; git status --short")]).toEqual([[], ""]);
  await api.approve(id);
  expect(await api.until(id)).toMatchObject({ state: "landed" });
});
