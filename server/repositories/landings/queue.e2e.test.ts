import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { InboxPage, Landing } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { GitServer } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { sh, signingProgram } from "../deliveries/testing/test-review.ts";
import { createGates, entriesOf, writeHooks } from "./testing/gates.ts";
import { landingAgents, landingClient, SHOP, startLanding } from "./testing/test-landings.ts";

const KEEP_BOTH = "sed -i '/^[<=>]/d' notes.txt";

/** Returns a test command that fails like `go test` for each file `broken-*`, and records the files `task-*` of its runs. */
async function createSuite() {
  const [gates, outside] = await Promise.all([createGates(), temporaryFolder()]);
  const [log, outage] = [join(outside, "runs"), join(outside, "outage")];
  const failures = `for file in broken-* ${outage}; do [ ! -e $file ] || { echo "--- FAIL: Test\${file##*-} (0.00s)"; code=1; }; done`;
  const testCommand = `echo $(ls | sed -n s/^task-//p) >> ${log}; ${gates.at("test")}; ${failures}; exit $code`;
  const runs = async () => (await readFile(log, "utf8")).replaceAll(" ", "").split("\n").slice(0, -1);
  return { gates, outage, testCommand, runs };
}

async function start(settings: object = {}) {
  const suite = await createSuite();
  const api = await startLanding(SHOP, { testCommand: suite.testCommand, ...settings });
  /** Approves one session for each script, while the tests of the first one are paused. */
  async function approve(scripts: Record<string, string>, repair?: string): Promise<string[]> {
    const ids: string[] = [];
    for (const [name, script] of Object.entries(scripts)) ids.push(await api.work(`touch task-${name}; ${script}`, repair));
    suite.gates.close("test");
    for (const [index, commitMessage] of Object.keys(scripts).entries()) {
      await api.land(ids[index] as string, { commitMessage });
      await suite.gates.reached("test");
    }
    return ids;
  }
  return { ...api, ...suite, approve, ends: (ids: string[]) => Promise.all(ids.map((id) => api.until(id))) };
}

test("waiting landings share one run and one move of the base, and each has its own signed entry", async () => {
  const { folder, gates, runs, ...api } = await start();
  await sh(folder, `git config commit.gpgsign true; git config gpg.program ${await signingProgram()}`);
  const ids = await api.approve({ a: "", b: "", c: "", d: "" });
  await gates.next("test");
  const place = { batchSize: 3, testedWith: [ids[1], ids[3]], testsEndAt: expect.any(String) };
  await expect.poll(() => api.latest(ids[2] as string), PATIENT).toMatchObject({ state: "testing", queue: place });
  gates.open("test");
  const landings = await api.ends(ids);
  expect(await runs()).toEqual(["a", "abcd"]);
  expect(await entriesOf(folder)).toEqual(["a", "b", "c", "d"]);
  expect(landings.map(({ commit }) => commit).join("\n")).toBe(await sh(folder, "git rev-list --first-parent --reverse -4 main"));
  expect(await sh(folder, "git reflog main | grep -c merge; git log --first-parent -4 --format=raw | grep -c ^gpgsig")).toBe("2\n4");
  expect(await api.events(ids[2] as string, "commit.delivered")).toMatchObject([{ commit: landings[2]?.commit }]);
});

test("halving finds the broken landing, which is tried behind the others before its repair", async () => {
  const { folder, gates, runs, ...api } = await start();
  const ids = await api.approve({ a: "", b: "", c: "", d: "touch broken-d", e: "", f: "" }, "rm broken-d");
  gates.open("test");
  const landings = await api.ends(ids);
  expect((await runs()).slice(0, 8)).toEqual(["a", "abcdef", "abc", "abcd", "abcd", "abcef", "abcdef", "abcdef"]);
  expect(landings.map(({ state, repairs }) => `${state} ${repairs}`).join()).toBe("landed 0,landed 0,landed 0,held 1,landed 0,landed 0");
  expect(JSON.stringify(landings[1])).not.toContain("Testd");
  expect(await entriesOf(folder)).toEqual(["a", "b", "c", "e", "f"]);
});

test("a landing that needs a later one lands without a repair", async () => {
  const { folder, gates, ...api } = await start();
  await api.call("PATCH", `/repositories/${api.repositoryId}`, { testCommand: `${gates.at("test")}; [ ! -e task-a ] || [ -e task-b ]` });
  const ids = await api.approve({ a: "", b: "" });
  gates.open("test");
  expect(await api.ends(ids)).toMatchObject([{ repairs: 0 }, { repairs: 0 }]);
  expect(await entriesOf(folder)).toEqual(["b", "a"]);
});

test("a member that is stopped, edited or rejected by a hook stays out, and the rest is tested again", async () => {
  const { folder, gateway, gates, runs, ...api } = await start();
  writeHooks(join(folder, ".git"), { "pre-merge-commit": "[ ! -e task-e ]" });
  const [, b = "", stopped = "", edited = "", rejected = "", f = ""] = await api.approve({ a: "", b: "", c: "", d: "", e: "", f: "" });
  await gates.next("test");
  gates.close("test");
  await api.stop(stopped);
  await expect.poll(runs, PATIENT).toEqual(["a", "abcdef", "abdef"]);
  await gates.passed("test");
  await sh(gateway.workspaceOf(edited), "touch unread");
  gates.open("test");
  expect(await api.ends([b, edited, rejected, f])).toMatchObject([
    { state: "landed" },
    { reason: "changed" },
    { reason: "blocked" },
    { state: "landed" },
  ]);
  expect(await entriesOf(folder)).toEqual(["a", "b", "f"]);
  expect(await runs()).toContain("abf");
});

test("halving finds the landing for which the folder rejects a batch, and holds no other", async () => {
  const { folder, gates, runs, ...api } = await start();
  const ids = await api.approve({ a: "", b: "", c: "", d: "", e: "" });
  await sh(folder, "echo mine > task-d");
  gates.open("test");
  expect((await api.ends(ids)).map(({ reason, state }) => reason ?? state).join()).toBe("landed,landed,landed,blocked,landed");
  expect((await runs()).slice(0, 3)).toEqual(["a", "abcde", "abc"]);
});

test("halving finds the landing whose set-up cannot reach a server, and no other waits for it", async () => {
  const { gates, ...api } = await start();
  await api.call("PATCH", `/repositories/${api.repositoryId}`, { setupCommand: "[ ! -e task-c ] || { echo ENOTFOUND; exit 1; }" });
  const ids = await api.approve({ a: "", b: "", c: "", d: "" });
  gates.open("test");
  const landings = await Promise.all(ids.map((id) => api.until(id, ["landed", "waiting"])));
  expect(landings.map(({ reason, state }) => reason ?? state).join()).toBe("landed,landed,setup_failed,landed");
});

test("a task leads no batch while its code is unread", async () => {
  const { gates, runs, ...api } = await start();
  const later = await api.work("touch task-c");
  const ids = await api.approve({ a: "" });
  const task = await api.task("touch task-b", { skipReview: true });
  await api.until(task, ["queued"]);
  await api.land(later);
  gates.open("test");
  await api.ends([...ids, task, later]);
  expect((await runs()).slice(0, 2)).toEqual(["a", "ab"]);
});

test("landings that share a file need one repair each, and others pass them", async () => {
  const { folder, gates, ...api } = await start();
  const line = (name: string) => `echo ${name} >> notes.txt`;
  gates.close("repair");
  const ids = await api.approve({ a: line("a"), b: line("b"), c: line("c"), d: line("d"), e: "" }, `${gates.at("repair")}; ${KEEP_BOTH}`);
  gates.open("test");
  await gates.reached("repair");
  expect(await api.until(ids[4] as string)).toMatchObject({ state: "landed" });
  const waiting = { state: "queued", message: expect.stringContaining("the same files"), queue: { waitsFor: [ids[1]] } };
  await expect.poll(() => api.latest(ids[2] as string), PATIENT).toMatchObject(waiting);
  gates.open("repair");
  expect((await api.ends(ids)).map(({ repairs }) => repairs)).toEqual([0, 1, 1, 1, 0]);
  expect(await entriesOf(folder)).toEqual(["a", "e", "b", "c", "d"]);
});

test("a red base is tested once for all, and the landing that repairs it releases the others", async () => {
  const { folder, gates, runs, ...api } = await start();
  await sh(folder, "touch broken-base; git add .; git commit -qm Break");
  const ids = await api.approve({ a: "", b: "", c: "" });
  gates.open("test");
  for (const id of ids) expect(await api.until(id, ["waiting"])).toMatchObject({ reason: "base_fails", retryAt: expect.any(String) });
  expect(await runs()).toEqual(["a", "a", "", "", "bc"]);
  const notices = async () => (await api.call<InboxPage>("GET", "/inbox")).items.filter((item) => JSON.stringify(item).includes("waits"));
  await expect.poll(notices, PATIENT).toHaveLength(3);

  await api.land(await api.work("rm broken-base"), { commitMessage: "Fix" });
  await api.ends(ids);
  expect(await entriesOf(folder)).toEqual(["Break", "Fix", "a", "b", "c"]);
  expect((await runs()).slice(5)).toEqual(["", "abc"]);
});

test("a person can ask for another run of a red base", async () => {
  const { outage, ...api } = await start();
  await writeFile(outage, "");
  const id = await api.work("touch task-a");
  await api.land(id);
  await api.until(id, ["waiting"]);
  await rm(outage);
  expect(await api.retry(id)).toMatchObject({ state: "queued" });
  expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 0 });
  expect(await api.retry(id)).toMatchObject({ code: "INVALID_STATE" });
});

test("a server that has gone down since the last pass of the base starts no repair", async () => {
  const { outage, repositoryId, ...api } = await start();
  const testCommand = `[ ! -e ${outage} ] || { echo connection refused; exit 1; }`;
  await api.call("PATCH", `/repositories/${repositoryId}`, { testCommand });
  const [first, second] = [await api.work("touch task-a"), await api.work("touch task-b")];
  await api.land(first);
  await api.until(first);
  await writeFile(outage, "");
  await api.land(second);
  expect(await api.until(second, ["waiting", "held"])).toMatchObject({ reason: "base_fails", repairs: 0 });
});

test("a suite that exceeds its time limit is reported as that, and a retry takes the new settings", async () => {
  const { repositoryId, ...api } = await start({ testCommand: "sleep 60", testTimeLimitMs: 1000 });
  const id = await api.work("touch task-a");
  await api.land(id);
  expect(await api.until(id, ["waiting"])).toMatchObject({ reason: "timed_out", repairs: 0 });
  await api.call("PATCH", `/repositories/${repositoryId}`, { testCommand: "true", testTimeLimitMs: null });
  await api.retry(id);
  expect(await api.until(id)).toMatchObject({ state: "landed" });
});

test("a retry gives corrected commands to a running and a queued landing, which then share a run", async () => {
  const { repositoryId, testCommand, gates, runs, ...api } = await start();
  const ids = await api.approve({ a: "", b: "", c: "" });
  await api.call("PATCH", `/repositories/${repositoryId}`, { testCommand: `touch task-x; ${testCommand}` });
  for (const id of ids.slice(0, 2).toReversed()) expect(await api.retry(id)).toMatchObject({ sessionId: id });
  await expect.poll(runs, PATIENT).toEqual(["a", "abx"]);
  gates.open("test");
  expect(await api.ends(ids)).toMatchObject(ids.map(() => ({ state: "landed", repairs: 0 })));
  // Nobody has approved the new command for the third one.
  expect(await runs()).toEqual(["a", "abx", "abc"]);
  expect((await api.call<{ items: unknown[] }>("GET", "/audit?type=landing.retried")).items).toHaveLength(2);
});

test("a batch at a server reveals no private session, and leaves out a member who has lost the right to merge", async () => {
  const [server, { gates, testCommand, runs }] = await Promise.all([GitServer.start(), createSuite()]);
  const catalogue = new AgentCatalogue(landingAgents({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, withTokens: true, config: { integrationNetworks: ["127.0.0.1"] } });
  const [ada, bob] = [landingClient(gateway, "acme~ada"), landingClient(gateway, "acme~bob")];
  const { id } = await ada.post("/repositories", { kind: "git", location: await server.add("shop", SHOP), testCommand });
  await bob.call("GET", "/landings");
  await ada.call("PATCH", "/members/bob", { role: "admin" });
  const tasks = Object.entries({ a: ada, b: ada, c: bob, d: ada });
  const ids = await Promise.all(tasks.map(([name, api]) => api.work(id, `touch task-${name}`)));
  const [, b = "", hidden = "", d = ""] = ids;
  expect(await bob.call("PATCH", `/sessions/${hidden}`, { visibility: "private" })).toMatchObject({ visibility: "private" });
  gates.close("test");
  for (const [index, [commitMessage, api]] of tasks.entries()) {
    await api.land(ids[index] as string, { commitMessage });
    await gates.reached("test");
  }
  await gates.next("test");
  const { items } = await ada.call<{ items: Landing[] }>("GET", "/landings");
  expect(items.find(({ sessionId }) => sessionId === b)?.queue).toMatchObject({ batchSize: 3, testedWith: [d] });
  expect(JSON.stringify(items)).not.toContain(hidden);

  await ada.call("PATCH", "/members/bob", { role: "member" });
  gates.open("test");
  expect([await ada.until(b), await ada.until(d), await bob.until(hidden)]).toMatchObject([
    { state: "landed" },
    { state: "landed" },
    { reason: "blocked" },
  ]);
  expect(await entriesOf(server.pathOf("shop"))).toEqual(["a", "b", "d"]);
  expect(await runs()).toContain("abd");
});
