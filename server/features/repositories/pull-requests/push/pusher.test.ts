import { appendFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { createLogger } from "../../../../core/observability/logger.ts";
import { stub } from "../../../../core/request/testing/access-checks.ts";
import { Layout } from "../../../../core/storage/data-folder/layout.ts";
import { Git, OUTSIDE } from "../../../../sessions/git/git.ts";
import { temporaryFolder } from "../../../../test/fixtures/temporary-folder.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { mayPushTo, SessionBranches } from "../../remotes/session-branches.ts";
import { folderRemoteUrl } from "./folder-remote.ts";
import { Pusher } from "./pusher.ts";
import { divergedBranch, type PushRemote, pushBranch, remoteBranches } from "./remote-branches.ts";

const ID = "0123abcd-session";
const OWN = "diminuendo/0123abcd";
const { signal } = new AbortController();

/** The server has `main` at the first of three commits. The workspace is also the store, and has checkpoints up to the second. */
async function prepared() {
  const layout = new Layout(await temporaryFolder());
  const [workspace, url] = [layout.workspace(ID), join(layout.session(ID), "server")];
  await mkdir(workspace, { recursive: true });
  const script = `git init -qb main --template=; git commit -qm 1 --allow-empty; git clone -q --bare --template= . ../server
    git commit -qm 2 --allow-empty; git commit -qm 3 --allow-empty; git rev-list --reverse HEAD`;
  const [first = "", second = "", third = ""] = (await sh(workspace, script)).split("\n");
  const keep = (head: string) =>
    sh(workspace, `git update-ref refs/checkpoints/${head} $(git commit-tree -m c -p ${first} -p ${head} HEAD^{tree})`);
  await keep(second);
  const branches = new SessionBranches(layout);
  const pusher = new Pusher({
    layout,
    branches,
    checkpoints: stub({ storeOf: async () => ({ path: join(workspace, ".git"), git: Git.outside(workspace) }), take: () => keep(third) }),
    gitAccess: { forGateway: (_remote, work) => work({ url, environment: { GIT_ALLOW_PROTOCOL: "file" }, secrets: [] }) },
    sandboxes: { use: (_tenantId, _session, _given, work) => work(stub({ sandbox: OUTSIDE, workspace })) },
    github: stub({ ask: async () => ({ default_branch: "main" }) }),
    conventions: { of: async () => null },
    logger: createLogger("silent"),
  });
  const session = { record: { id: ID, source: null, repository: { owner: "acme", name: "shop", ref: "v1" } }, deletion: null };
  const refIn = (folder: string, ref: string) =>
    readFile(join(folder, "refs", ref), "utf8").then(
      (text) => text.trim(),
      () => null,
    );
  return {
    ...{ first, second, third, url, branches },
    push: (request: object) =>
      pusher.push(stub({ session, remote: { tenantId: "acme", kind: "github" }, preferred: null, signal, ...request })),
    atServer: (branch: string) => refIn(url, `heads/${branch}`),
    tracked: (branch: string) => refIn(join(workspace, ".git"), `remotes/origin/${branch}`),
  };
}

test("a push adds commits, and drops some only if it names the commit that the server has", async () => {
  const { second, third, push, atServer, tracked } = await prepared();
  expect(await push({ commit: third, base: "main" })).toMatchObject({ branch: OWN, previous: undefined });
  const conflict = { code: "CONFLICT", data: { details: [{ path: "/replaces", message: `must be ${third}` }] } };
  await expect(push({ commit: second })).rejects.toMatchObject(conflict);
  await expect(push({ commit: second, replaces: second })).rejects.toMatchObject(conflict);
  expect([await atServer(OWN), await tracked(OWN)]).toEqual([third, third]);
  expect(await push({ commit: second, replaces: third })).toMatchObject({ branch: OWN, previous: third });
  expect([await atServer(OWN), await tracked(OWN)]).toEqual([second, second]);
  expect(await push({ commit: third, replaces: "1".repeat(40) })).toMatchObject({ branch: OWN, previous: second });
});

test("nothing is pushed for an unknown commit, or for a base that is missing, the session's own or contains the commit", async () => {
  const { first, second, url, push, atServer } = await prepared();
  await expect(push({ commit: "1".repeat(40) })).rejects.toMatchObject({ code: "NOT_FOUND", data: { details: [{ path: "/commit" }] } });
  for (const [base, message] of Object.entries({
    [OWN]: "must not be the branch of the session",
    gone: "must be a branch at the server",
  })) {
    await expect(push({ commit: second, base })).rejects.toMatchObject({ data: { details: [{ path: "/base", message }] } });
  }
  await expect(push({ commit: first, base: "main" })).rejects.toThrow("nothing to propose");
  expect(await atServer(OWN)).toBeNull();
  await writeFile(join(url, "HEAD"), "junk");
  await expect(push({ commit: second })).rejects.toMatchObject({
    code: "INVALID_STATE",
    message: expect.stringContaining("cannot be read"),
  });
});

test("the preferred branch is created and updated, unless it is the base or the server rejects its name", async () => {
  const { first, second, third, url, branches, push, atServer } = await prepared();
  expect(await push({ commit: second, preferred: "fix" })).toMatchObject({ branch: "fix", previous: undefined });
  await sh(url, `git update-ref refs/heads/ahead $(git commit-tree -m theirs -p ${first} main^{tree})`);
  expect(await push({ commit: third, preferred: "fix", base: "ahead" })).toMatchObject({ branch: "fix", previous: second });
  expect(await push({ commit: second, preferred: "main/inner" })).toMatchObject({ branch: OWN, previous: undefined });
  await branches.add(ID, ["ahead"]);
  expect(await push({ commit: second, preferred: "ahead", base: "ahead" })).toMatchObject({ branch: OWN, previous: second });
  expect([await atServer("fix"), await branches.has(ID, "main/inner"), await branches.has(ID, "fi")]).toEqual([third, false, false]);
});

test.each([
  ["new", false, true],
  ["own", true, true],
  ["theirs", true, false],
  ["default", true, false],
  ["base", false, false],
  ["tags/v1", false, false],
  ["remotes/origin/x", false, false],
  ["@", false, false],
  ["head", false, false],
  ["heads/main", false, false],
  ["a:refs/heads/main", false, false],
  ["diminuendo/4567abcd", false, false],
  ["diminuendo/fix-4567abcd", false, false],
  ["diminuendo/größe", false, true],
  ["default", false, true],
  ["my/refs/x", false, true],
])("a session may push to %s (exists: %s): %s", async (name, exists, expected) => {
  const sources = {
    github: { ask: async () => ({ default_branch: "default" }) },
    branches: { has: async (sessionId: string, branch: string) => sessionId === ID && branch !== "theirs" },
  };
  const session = { id: ID, source: null, repository: { ref: name === "default" ? name : "base" } };
  expect(await mayPushTo(stub(sources), "acme", stub(session), { name, isNew: !exists })).toBe(expected);
});

test("the answer of a server tells lost commits from other failures, whose reason does not name the proxy", async () => {
  const run = vi.fn();
  const access: PushRemote = stub({ url: "url", git: { run } });
  const answered = (summary: string, ...lines: string[]) => {
    run.mockResolvedValue({ exitCode: 1, output: Buffer.from(`To url\n!\ta:b\t${summary}\nDone\n`), lines });
    return pushBranch(access, { commit: "a", branch: "own", lease: "" }, signal);
  };
  for (const cause of ["non-fast-forward", "fetch first", "stale info"]) expect(await answered(`[rejected] (${cause})`)).toBe(false);
  expect(run.mock.lastCall?.[0]).toEqual(expect.arrayContaining(["--force-with-lease=refs/heads/own:", "--no-follow-tags", "--no-verify"]));
  const lines = ["remote: Protected. ", "To proxy", "hint: Pull.", "error: failed to push to proxy"];
  await expect(answered("[remote rejected] (hook)", ...lines)).rejects.toMatchObject({
    message: "The branch own cannot be pushed: Protected. [remote rejected] (hook)",
  });
  await expect(answered("", "fatal: The requested URL returned error: 403")).rejects.toThrow("may lack write access");
  run.mockResolvedValue({ exitCode: 0, output: Buffer.from(`${"1".repeat(40)}\trefs/heads/a/b\n${"2".repeat(40)}\trefs/tags/v1\n`) });
  expect([...(await remoteBranches(access, signal))]).toEqual([["a/b", "1".repeat(40)]]);
  expect(divergedBranch("own", undefined)).toMatchObject({ code: "CONFLICT", message: expect.stringContaining("was deleted") });
});

test("the remote of a folder is the one that git push would choose", async () => {
  const folder = await temporaryFolder();
  await sh(folder, "git init -q --template=");
  const config = join(folder, ".git/config");
  const steps = [
    ['[remote "one"]\nurl = only', "only"],
    ['[remote "two"]\nurl = second', "INVALID_STATE"],
    ['[remote "origin"]\nurl = usual\n[branch "other"]\nremote = two\n[branch "main"]\nremote = .', "usual"],
    ['[branch "main"]\nremote = one', "only"],
    ["[remote]\npushDefault = two", "second"],
    ['[branch "main"]\npushRemote = origin\n[remote "origin"]\npushurl = for-pushes', "for-pushes"],
  ] as const;
  for (const [settings, expected] of steps) {
    await appendFile(config, `${settings}\n`);
    expect(await folderRemoteUrl(folder, "main").catch((error: { code: string }) => error.code), settings).toBe(expected);
  }
});
