import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { createLogger } from "../../../core/observability/logger.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { Git, OUTSIDE } from "../../../sessions/git/git.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { BranchNames } from "../../remotes/branch-names.ts";
import { listRefs, SessionBranches } from "../../remotes/session-branches.ts";
import { Pusher, type PusherOptions } from "./pusher.ts";
import { divergedBranch, type PushRemote, pushBranch, pushFailure } from "./remote-branches.ts";

const ID = "0123abcd-session";
const OWN = "diminuendo/0123abcd";
const { signal } = new AbortController();

/** The server has `main` at the first of three commits. The workspace is also the store, and has checkpoints up to the second. */
async function prepared(source: object = { branch: OWN, ref: "v1" }) {
  const layout = new Layout(await temporaryFolder());
  const [workspace, url] = [layout.workspace(ID), join(layout.session(ID), "server")];
  await mkdir(workspace, { recursive: true });
  const script = `git init -qb main --template=; git commit -qm 1 --allow-empty; git clone -q --bare --template= . ../server
    git commit -qm 2 --allow-empty; git commit -qm 3 --allow-empty; git rev-list --reverse HEAD`;
  const [first = "", second = "", third = ""] = (await sh(workspace, script)).split("\n");
  const keep = (head: string) =>
    sh(workspace, `git update-ref refs/checkpoints/${head} $(git commit-tree -m c -p ${first} -p ${head} HEAD^{tree})`);
  await keep(second);
  const branches = new SessionBranches(layout, async () => undefined);
  const record = { id: ID, source: { repositoryId: "shop", ...source } };
  const log = { whenPersisted: async () => undefined };
  const session = { record, log, deletion: null, besideTurns: (work: () => Promise<void>) => work() };
  const remote = { tenantId: "acme", kind: "github" };
  const sandboxes: PusherOptions["sandboxes"] = { use: (_tenantId, _session, _given, work) => work(stub({ sandbox: OUTSIDE, workspace })) };
  const setFields = async (_tenantId: string, _id: string, fields: object) => Object.assign(record, fields);
  const server = { git: Git.outside(workspace, { GIT_ALLOW_PROTOCOL: "file" }), url };
  const names = new BranchNames({
    storage: stub({ layout, transact: async () => undefined }),
    git: stub({ sandboxes, setFields, checkpoints: { take: async () => null } }),
    remotes: stub({ ofSession: async () => remote }),
    gitAccess: { refsAt: () => listRefs(server, signal) },
    branches,
    logger: createLogger("silent"),
  });
  const checkPush = vi.fn();
  const pusher = new Pusher({
    layout,
    branches,
    names,
    checkpoints: stub({ storeOf: async () => ({ path: join(workspace, ".git"), git: Git.outside(workspace) }), take: () => keep(third) }),
    gitAccess: { forGateway: (_remote, work) => work({ url, environment: { GIT_ALLOW_PROTOCOL: "file" }, secrets: [] }) },
    sandboxes,
    outgoing: { check: async () => undefined },
    conventions: { of: async () => stub({ checkPush, signWork: async (commit: string) => commit }) },
    logger: createLogger("silent"),
  });
  const refIn = (folder: string, ref: string) =>
    readFile(join(folder, "refs", ref), "utf8").then(
      (text) => text.trim(),
      () => null,
    );
  return {
    ...{ first, second, third, url, branches, workspace, checkPush },
    follow: async (script: string) => sh(workspace, script).then(() => names.follow("acme", stub(session))),
    rename: (name: string) => names.rename(stub({ body: { name } }), stub({ session, membership: remote, actor: BY_GATEWAY })),
    push: (request: object) => pusher.push(stub({ session, remote, preferred: null, signal, ...request })),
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

test("a confirmed push does not replace a commit that reaches the server after the check", async () => {
  const { second, third, url, push, atServer, checkPush } = await prepared();
  await push({ commit: third });
  checkPush.mockImplementationOnce(() => sh(url, `git update-ref refs/heads/${OWN} $(git commit-tree -m Late -p ${third} main^{tree})`));
  await expect(push({ commit: second, replaces: third })).rejects.toMatchObject({ code: "CONFLICT" });
  expect(await sh(url, `git log -1 --format=%s ${await atServer(OWN)}`)).toBe("Late");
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

test("the preferred branch is updated, unless it is the base or the server lacks it", async () => {
  const { first, second, third, url, branches, push, atServer } = await prepared();
  await sh(url, "git branch fix main");
  await branches.set(ID, stub({ remote: {} }), "fix", first);
  expect(await push({ commit: second, preferred: "fix" })).toMatchObject({ branch: "fix", previous: first });
  await sh(url, `git update-ref refs/heads/ahead $(git commit-tree -m theirs -p ${first} main^{tree})`);
  expect(await push({ commit: third, preferred: "fix", base: "ahead" })).toMatchObject({ branch: "fix", previous: second });
  expect(await push({ commit: second, preferred: "main/inner" })).toMatchObject({ branch: OWN, previous: undefined });
  await branches.set(ID, stub({ remote: {} }), "ahead", (await atServer("ahead")) ?? "");
  expect(await push({ commit: second, preferred: "ahead", base: "ahead" })).toMatchObject({ branch: OWN, previous: second });
  expect([await atServer("fix"), await branches.hasCreated(ID, "main/inner"), await branches.hasCreated(ID, "fi")]).toEqual([
    third,
    false,
    false,
  ]);
});

test("a rebase replaces the branch of the session without a confirmation, but not that of somebody else's pull request", async () => {
  const { first, url, workspace, push } = await prepared();
  const script = `git switch -qc work main~2; echo > a; git add a; git commit -qm A; git push -q ${url} work:theirs work:${OWN}
    git -C ${url} update-ref refs/heads/main $(git -C ${url} commit-tree -m Base -p main main^{tree}); git pull -q --rebase ${url} main
    git update-ref refs/checkpoints/new $(git commit-tree -m c -p ${first} -p HEAD HEAD^{tree})
    git clone -q --bare --single-branch --template= ${url} ../mirror; echo $PWD/../mirror/objects > .git/objects/info/alternates
    git rev-parse HEAD`;
  const commit = await sh(workspace, script);
  await expect(push({ commit, to: { url, branch: "theirs" } })).rejects.toMatchObject({ data: { details: [{ path: "/replaces" }] } });
  expect(await push({ commit })).toMatchObject({ commit, branch: OWN });
});

const SOURCE = { branch: "fix", ref: "main", state: "ready" };
const offers = (message: string) => ({ code: "CONFLICT", data: { details: [{ path: "/freeBranch", message }] } });

test("a name that is given in the clone is pushed, but not that of the base or of somebody else's branch", async () => {
  const { second, follow, rename, push, workspace } = await prepared(SOURCE);
  expect(await follow("git switch -qc feature/SHOP-12")).toBe("feature/SHOP-12");
  expect(await push({ commit: second, preferred: "of-a-fork" })).toMatchObject({ branch: "feature/SHOP-12" });
  const tracking = "git switch -qc theirs; git config branch.theirs.merge refs/heads/theirs";
  for (const script of ["git switch -q main", "git switch -q --detach", "git switch -qc diminuendo/a-4567abcd", tracking]) {
    expect(await follow(script), script).toBe("feature/SHOP-12");
  }
  await expect(rename("a.lock")).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
  await expect(rename("Main")).rejects.toMatchObject(offers("Main-2"));
  await sh(workspace, "git branch local main");
  await expect(rename("local")).rejects.toThrow("already exists");
  await rename("next");
  expect(await sh(workspace, "git branch --format='%(refname:short)' --list next 'feature/*'")).toBe("next");
  expect(await push({ commit: second, preferred: "feature/SHOP-12" })).toMatchObject({ branch: "feature/SHOP-12" });
  expect(await push({ commit: second })).toMatchObject({ branch: "next" });
});

test("a name that is taken, also during the push, is replaced only if nobody has chosen it or could choose another one", async () => {
  const { first, second, url, follow, push, atServer, checkPush } = await prepared(SOURCE);
  await sh(url, "git branch theirs main; git tag v1 main");
  for (const name of ["fix", "fix-2"]) checkPush.mockImplementationOnce(() => sh(url, `git branch ${name} main`));
  expect(await push({ commit: second })).toMatchObject({ branch: "fix-3" });
  for (const name of ["v1", "theirs"]) {
    await follow(`git switch -qc ${name}`);
    await expect(push({ commit: second, replaces: first })).rejects.toMatchObject(offers(`${name}-2`));
  }
  expect(await push({ commit: second, isUnattended: true })).toMatchObject({ branch: "theirs-2" });
  await follow("git branch -m same");
  checkPush.mockImplementationOnce(() => sh(url, `git branch same ${second}`));
  await expect(push({ commit: second })).rejects.toMatchObject(offers("same-2"));
  expect([await atServer("fix"), await atServer("theirs")]).toEqual([first, first]);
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
  for (const [summary, line, path] of [
    ["[remote rejected] (hook)", "remote: Permission denied by a rule", "/serverRules"],
    ["", "git@git.example: Permission denied (publickey).", "/login"],
    ["", "fatal: unable to access: The requested URL returned error: 403", "/login"],
    ["", "ssh: connect to host git.example port 22: Connection refused", "/connection"],
    ["", "fatal: bad object", undefined],
  ] as const) {
    expect(await answered(summary, line).catch((error) => pushFailure(error).data.details?.[0]?.path), line).toBe(path);
  }
  expect(divergedBranch("own", undefined)).toMatchObject({ code: "CONFLICT", message: expect.stringContaining("was deleted") });
});

test("a push that the server accepts without keeping it is no success, and can be repeated", async () => {
  const { second, url, push, tracked } = await prepared(SOURCE);
  await mkdir(join(url, "hooks"));
  await writeFile(join(url, "hooks/post-receive"), '#!/bin/sh\ngit update-ref -d refs/heads/fix; rm "$0"', { mode: 0o755 });
  await expect(push({ commit: second })).rejects.toThrow("does not confirm that fix is at");
  expect(await tracked("fix")).toBeNull();
  expect(await push({ commit: second })).toMatchObject({ branch: "fix" });
});
