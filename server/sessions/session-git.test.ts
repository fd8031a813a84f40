import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm } from "node:fs/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { createLogger } from "../core/observability/logger.ts";
import { outcomeOf, pass, stub } from "../core/request/testing/access-checks.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { type GitPlace, GitSandboxes } from "./git/git-sandboxes.ts";
import { sessionBase } from "./git/session-base.ts";
import { adoptSessionBranch, freeName, isBranchPattern, isReservedFor, sessionBranch } from "./git/session-branch.ts";
import { gitFieldSetter } from "./session-git.ts";
import { newRecord } from "./session-record.ts";

test.each([
  ["Crème Brûlée: 2 ﬁxes!", "creme-brulee-2-fixes"],
  ["日本語", "session"],
  ["x".repeat(41), "x".repeat(40)],
  [`${"x".repeat(39)} y`, "x".repeat(39)],
])("the branch of the session %s has %s in its name", (name, words) => {
  const branch = sessionBranch(name, "0123abcd-4567", null);
  expect([branch, isReservedFor("0123abcd-4567", branch)]).toEqual([`diminuendo/${words}-0123abcd`, true]);
});

test.each([
  ["{user}/{slug}-{id}", "12+Ada.L@users.example", "ada-l/fix-it-0123abcd"],
  ["{user}/{slug}", "bob@example.com", "bob/fix-it-3"],
  ["main/{user}", "日本", "main-user-2"],
  ["{user}/{slug}", "refs", "diminuendo/fix-it-0123abcd"],
])("the pattern %s gives %s the branch %s", (pattern, user, branch) => {
  expect(sessionBranch("Fix it", "0123abcd-4567", { pattern, user, taken: ["main", "Bob/Fix-it", "bob/fix-it-2/old"] })).toBe(branch);
});

test("a pattern must yield valid names, and a free name stays within the limit", () => {
  const invalid = ["{ticket}", "{slug", "a b", "-a", "/{id}", "{id}/", "a//b", "a/.b", "a.lock/b", "a.", "a..b", "refs/{id}", "a\u202eb"];
  expect(["größe/{id}", ...invalid].filter(isBranchPattern)).toEqual(["größe/{id}"]);
  expect(freeName("x".repeat(250), ["x".repeat(250)]).length).toBeLessThanOrEqual(250);
});

test("only the branch of another session is renamed", async () => {
  const own = "diminuendo/own-0123abcd";
  const isRenamed = async (current: string | null, source: object | null = { branch: own, ref: "main" }) => {
    const reuse = vi.fn(pass);
    await outcomeOf(() =>
      adoptSessionBranch(stub({ reuse }), "acme", stub({ source: source && { repositoryId: "shop", ...source } }), current),
    );
    return reuse.mock.calls.length > 0;
  };
  for (const name of [null, own, "main"]) expect(await isRenamed(name), String(name)).toBe(false);
  const other = "feature/SHOP-12";
  expect([await isRenamed(other), await isRenamed(other, null)]).toEqual([true, false]);
});

test("a session has the mirror of its repository, unless it names another one", () => {
  const at = (source: object) => sessionBase(new Layout("/data"), "acme", stub({ source: { repositoryId: "id", ref: "v1", ...source } }));
  expect(at({})).toEqual({ mirror: "/data/tenants/acme/mirrors/id", ref: "v1" });
  expect(at({ mirror: "github-1" })?.mirror).toBe("/data/tenants/acme/mirrors/github-1");
});

test("the progress of a clone is announced but not stored", async () => {
  const record = newRecord("id", { agentType: "echo", name: "Test", projectId: null, metadata: {}, cwd: null, createdBy: "ada" }, 1);
  const [transact, announceEverywhere] = [vi.fn(), vi.fn()];
  const setFields = gitFieldSetter(stub({ transact }), stub({ find: async () => ({ record }) }), stub({ announceEverywhere }));
  const source = { repositoryId: "id", ref: "main", branch: "own" };
  await setFields("acme", "id", stub({ source: { ...source, state: "cloning", progress: 0 } }));
  await setFields("acme", "id", stub({ source: { ...source, state: "cloning", progress: 5 } }));
  expect([transact.mock.calls.length, announceEverywhere.mock.calls.length]).toEqual([0, 2]);
  await setFields("acme", "id", stub({ source: { ...source, state: "ready" } }));
  expect([transact.mock.calls.length, announceEverywhere.mock.calls.length, record.source?.state]).toEqual([1, 3, "ready"]);
});

test("the state of a clone is announced only to the readers of its session", async () => {
  const created = newRecord("id", { agentType: "echo", name: "Test", projectId: null, metadata: {}, cwd: null, createdBy: "ada" }, 1);
  const [find, announceEverywhere] = [async () => ({ record: { ...created, visibility: "private", members: ["bob"] } }), vi.fn()];
  await gitFieldSetter(stub({ transact: vi.fn() }), stub({ find }), stub({ announceEverywhere }))("acme", "id", {});
  expect(announceEverywhere).toHaveBeenCalledExactlyOnceWith(expect.anything(), { tenantId: "acme", only: ["ada", "bob"] });
});

async function prepared() {
  const layout = new Layout(await temporaryFolder());
  const isolationOf = vi.fn((..._given: unknown[]) => undefined);
  const sandboxes = new GitSandboxes({ layout, policy: { isolationOf }, logger: createLogger("silent") });
  onTestFinished(() => sandboxes.releaseAll());
  const fields = { agentType: "echo", source: { repositoryId: "shop" }, inPlaceFolder: null, restrictions: { hosts: ["only.example"] } };
  return {
    layout,
    sandboxes,
    isolationOf,
    use: (work: (place: GitPlace) => Promise<unknown>) => sandboxes.use("acme", stub({ id: "one", ...fields }), {}, work),
    reuse: (id = "one", work = async (place: GitPlace) => place) => sandboxes.reuse("acme", stub({ id, ...fields }), work),
  };
}

test("a sandbox has the session's hosts, and removes its folder and those of killed gateways, but none that is in use", async () => {
  const { layout, sandboxes, isolationOf, use, reuse } = await prepared();
  const kept = await reuse();
  expect(isolationOf.mock.calls[0]).toEqual(["echo", ["only.example"], "acme"]);
  expect(kept).toMatchObject({ workspace: layout.workspace("one"), mirror: null, isIsolated: false });
  for (const kind of ["git", "clone", "push"]) await mkdir(`${layout.session("one")}/${kind}-${randomUUID()}`);
  await mkdir(`${layout.session("one")}/git-other`);
  await expect(use(() => Promise.reject(new Error("Failed.")))).rejects.toThrow("Failed.");
  expect([existsSync(kept.scratch), (await readdir(layout.session("one"))).length]).toEqual([true, 3]);
  await sandboxes.releaseAll();
  expect((await readdir(layout.session("one"))).sort()).toEqual(["git-other", "workspace"]);
});

test("a sandbox is used again until its folders change, its work fails or it is released", async () => {
  const { layout, sandboxes, reuse } = await prepared();
  const workspace = layout.workspace("one");
  const changes: ((place: GitPlace) => Promise<unknown>)[] = [
    () => mkdir(layout.mirror("acme", "shop"), { recursive: true }),
    () => rename(workspace, `${workspace}-old`),
    ({ scratch }) => rm(scratch, { recursive: true }),
    () => expect(reuse("one", () => Promise.reject(new Error("Failed.")))).rejects.toThrow("Failed."),
    () => sandboxes.release("one"),
  ];
  for (const change of changes) {
    const place = await reuse();
    expect(await reuse()).toBe(place);
    await change(place);
    expect(await reuse()).not.toBe(place);
    expect(existsSync(place.scratch)).toBe(false);
  }
  expect((await reuse()).mirror).toBe(layout.mirror("acme", "shop"));
});

test("the eight sandboxes that were used last stay open, each for ten minutes", async () => {
  const { reuse } = await prepared();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const places: GitPlace[] = [];
  for (const id of "012345678") places.push(await reuse(id));
  expect(await reuse("1")).toBe(places[1]);
  expect(await reuse("0")).not.toBe(places[0]);
  vi.advanceTimersByTime(599_999);
  expect(await reuse("8")).toBe(places[8]);
  vi.advanceTimersByTime(1);
  expect(await reuse("8")).toBe(places[8]);
  expect(await reuse("7")).not.toBe(places[7]);
});
