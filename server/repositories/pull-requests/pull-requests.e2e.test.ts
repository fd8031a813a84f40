import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type {
  ChangedFilePage,
  Job,
  NewRepository,
  PullRequestFeedback,
  Session,
  SessionPullRequest,
} from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import {
  commitFiles,
  createRepository,
  GitServer,
  git,
  registerRepository,
  runShell,
  shellAgents,
} from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { fingerprint } from "../clones/testing/test-clones.ts";
import { sh, signingProgram, startReview } from "../deliveries/testing/test-review.ts";
import { startGitea } from "../hosts/gitea/testing/real-gitea.ts";
import { startGithub } from "../hosts/github/testing/mock-github-host.ts";
import { watchDelay } from "./pull-request-watch.ts";
import { MockHost, type TestHost } from "./testing/mock-hosts.ts";

/** The binary of a real server. */
const GITEA = process.env["GITEA"] ?? "";
const TIME_LIMIT_MS = 180_000;

/** Starts a gateway, and a session of a repository. @param host whose repository is registered with its token */
async function begin(host: TestHost | null, other?: NewRepository) {
  const gateway = await startTestGateway({ catalogue: shellAgents(), config: { integrationNetworks: ["127.0.0.1"] } });
  const call = async <Body>(method: string, path: string, body?: object) =>
    (await (await gateway.request(method, `/api/v1${path}`, body && { body })).json()) as Body;
  await call("PUT", "/credentials/host", { value: host?.token ?? "unused" });
  const atHost = host && (await registerRepository(gateway, { kind: host.kind, location: host.location, credential: "host" }));
  const repository = other === undefined ? atHost : await registerRepository(gateway, other);
  const source = { repositoryId: repository?.id };
  const session = await call<Session>("POST", "/sessions", { agentType: "shell", name: "Login", source });
  const client = await gateway.connect();
  await client.join(session.id);
  const path = `/sessions/${session.id}`;
  return {
    call,
    client,
    path,
    repositoryId: repository?.id,
    branch: session.source?.branch ?? "",
    /** Runs a command that commits, and returns the commit. */
    commit: async (command: string) => {
      const output = await runShell(client, session.id, `(${command}) 2>&1 && git rev-parse HEAD`);
      expect(output).toMatch(/^[\da-f]{40}$/m);
      return output.slice(-40);
    },
    propose: (body: object) => call<SessionPullRequest>("PUT", `${path}/pull-request`, { title: "Review", ...body }),
    updates: () => client.heard.flatMap((event) => (event.type === "pull_request.updated" ? [event.pullRequest] : [])),
    watches: async () => (await call<{ items: Job[] }>("GET", "/jobs?type=pull_request.watch")).items,
  };
}

const add = (name: string) => `echo ${name} > ${name} && git add . && git commit -qm ${name}`;

async function cloneOf({ pushUrl }: TestHost): Promise<string> {
  const folder = await temporaryFolder();
  await git(folder, "clone", "-q", pushUrl, ".");
  return folder;
}

async function lifeOfPullRequest(host: TestHost): Promise<void> {
  const { call, client, path, branch, commit, propose, updates, watches } = await begin(host);
  const first = await commit(add("one"));
  const [created, same] = await Promise.all([1, 2].map(() => propose({ commit: first, draft: true })));
  expect(created).toMatchObject({ number: 1, state: "open", title: "Review", draft: true, head: branch, base: "main", commit: first });
  expect(created?.merge).toMatchObject({ blocker: "draft" });
  expect(same).toMatchObject(created ?? {});

  const second = await commit(add("two"));
  // The merge status changes while Gitea looks for conflicts.
  const { merge: _changing, ...updated } = await propose({ commit: second, title: "Better", draft: false });
  expect(updated).toMatchObject({ number: 1, title: "Better", draft: false, commit: second, checks: [] });
  expect(await call("GET", `${path}/pull-request`)).toMatchObject(updated);

  await host.reportFailure(second);
  const poll = async () => call("POST", `/jobs/${(await watches())[0]?.id}/retry`);
  await expect.poll(() => poll().then(() => updates().at(-1)?.checks)).toMatchObject([{ name: "test", state: "failed" }]);
  expect((await call<Session>("GET", path)).pullRequest).toEqual(updates().at(-1));
  await host.close(1);
  await expect.poll(() => poll().then(watches)).toEqual([]);
  await client.next("pull_request.updated", ({ pullRequest }) => pullRequest.state === "closed");
  expect([...new Set(updates().map(({ state, checks }) => `${state} ${checks.length}`))]).toEqual(["open 0", "open 1", "closed 1"]);
  expect(await propose({ commit: second })).toMatchObject({ number: 2, state: "open" });

  await host.comment(2, "one", "Why?");
  expect(await call<PullRequestFeedback>("GET", `${path}/pull-request/feedback`)).toMatchObject({
    threads: [{ status: "new", path: "one", line: 1, quote: "one", comments: [{ body: "Why?" }] }],
    checks: [{ name: "test", status: "new", log: "1 test failed" }],
  });
  const mergeStatus = async () => (await call<SessionPullRequest>("GET", `${path}/pull-request`)).merge;
  await expect.poll(mergeStatus).toEqual({ methods: expect.arrayContaining(["squash"]) });
  const merge = (commit: string) => call("POST", `${path}/pull-request/merge`, { commit, method: "squash" });
  const third = await commit(`${add("three")} && git push -q origin HEAD`);
  expect(updates().at(-1)).toMatchObject({ commit: third, checks: [], feedback: { checks: 0 } });
  await expect.poll(mergeStatus).toMatchObject({ message: expect.stringContaining("not started") });
  expect(await merge(first)).toMatchObject({ code: "CONFLICT", details: [{ path: "/body/commit" }] });
  // Gitea begins to look for conflicts some time after the push.
  await expect.poll(() => merge(third)).toMatchObject({ state: "merged" });
  expect(await call("GET", `${path}/pull-request`)).toMatchObject({ state: "merged" });
  if (host instanceof MockHost) expect(host.answered.filter((line) => line.endsWith(" 304"))).not.toEqual([]);
}

test(
  "a pull request at GitLab is created once, updated, polled until it is closed, and followed by one that is reviewed and merged",
  async () => lifeOfPullRequest(await MockHost.start()),
  TIME_LIMIT_MS,
);

test(
  "so is a pull request at GitHub, in a repository that does not require its one check",
  async () => {
    const { github, repository, ...host } = await startGithub();
    repository.rules = {};
    const job = { name: "test", conclusion: "failure", log: "\u001b[31m1 test failed\u001b[0m" } as const;
    await lifeOfPullRequest({ ...host, reportFailure: async (commit) => repository.checks.run(commit, [job]) });
    expect(github.arrived.map(({ status }) => status)).toEqual(expect.arrayContaining([301, 304, 307]));
  },
  TIME_LIMIT_MS,
);

testWith("GITEA")("so is a pull request at a real Gitea", async () => lifeOfPullRequest(await startGitea(GITEA)), TIME_LIMIT_MS);

test(
  "a push of a member or of the agent, or its rewind, first turns off the automatic merge, and fails if that stays on",
  async () => {
    const { github, repository, ...host } = await startGithub();
    const { call, client, path, branch, commit, propose } = await begin(host);
    const enable = async (reviewed: string) =>
      expect(await call("POST", `${path}/pull-request/merge`, { commit: reviewed, auto: true })).toMatchObject({
        merge: { autoMerge: "enabled" },
      });
    const state = () => [repository.branches().get(branch), repository.pull(1).autoMerge];
    const { commit: first } = await propose({ commit: await commit(add("one")) });
    await enable(first);
    expect(await call("POST", `${path}/push`, { commit: "1".repeat(40) })).toMatchObject({ code: "NOT_FOUND" });
    const hide = () =>
      github.routes.unshift(async (request) =>
        request.path.endsWith("/pulls/1") ? { status: 404, body: { message: "Not Found" } } : undefined,
      );
    hide();
    const second = await commit(`${add("two")} && ! git push -q origin HEAD`);
    expect([await call("POST", `${path}/push`, { commit: second }), state()]).toMatchObject([
      { detail: expect.stringContaining("automatic merge") },
      [first, "squash"],
    ]);
    github.routes.shift();
    await call("POST", `${path}/push`, { commit: second });
    expect(state()).toEqual([second, null]);
    await enable(second);
    const third = await commit(`${add("three")} && git push -q origin HEAD`);
    expect(state()).toEqual([third, null]);

    await enable(third);
    await commit(add("four"));
    const [pushed, unpushed] = client.heard.filter((event) => event.type === "turn_started").slice(-2);
    await call("POST", `${path}/rewind`, { turnId: unpushed?.turnId });
    const rewind = () => call("POST", `${path}/rewind`, { turnId: pushed?.turnId });
    hide();
    expect([await rewind(), await commit("true"), state()]).toMatchObject([{ code: "CONFLICT" }, third, [third, "squash"]]);
    github.routes.shift();
    await rewind();
    expect([await commit("true"), state()]).toEqual([second, [third, null]]);
  },
  TIME_LIMIT_MS,
);

test(
  "Changes equals the pull request after merging main, a rewind and git replace",
  async () => {
    const host = await MockHost.start();
    const { call, client, path, branch, commit, propose } = await begin(host);
    const colleague = await cloneOf(host);
    const expectEqual = async (paths: string[], replaces?: string) => {
      const { head, items } = await call<ChangedFilePage>("GET", `${path}/changes`);
      expect(await propose({ commit: head, replaces })).toMatchObject({ number: 1, commit: head });
      await git(colleague, "fetch", "-q");
      expect((await git(colleague, "diff", "--name-only", `origin/main...origin/${branch}`)).split("\n")).toEqual(paths);
      expect(items.map((item) => item.path)).toEqual(paths);
    };
    expect(await propose({ commit: await commit("true") })).toMatchObject({ code: "INVALID_STATE" });
    const one = await commit(add("one"));
    expect(await propose({ commit: one, base: "missing" })).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: "/body/base" }] });
    const { checkpoint } = await call<ChangedFilePage>("GET", `${path}/changes`);
    expect(await propose({ commit: checkpoint })).toMatchObject({ code: "NOT_FOUND" });
    expect(await git(colleague, "ls-remote", "origin", branch)).toBe("");

    await commitFiles(colleague, { theirs: "theirs\n" });
    await git(colleague, "push", "-q");
    const merged = await commit("git fetch -q origin && git merge -q --no-edit origin/main");
    await expectEqual(["one"]);
    const two = await commit(`${add("two")} && git replace HEAD ${merged}`);
    await expectEqual(["one", "two"]);

    const turnId = client.heard.findLast((event) => event.type === "turn_started")?.turnId;
    await call("POST", `${path}/rewind`, { turnId });
    const conflict = { code: "CONFLICT", details: [{ path: "/body/replaces", message: `must be ${two}` }] };
    expect(await propose({ commit: merged })).toMatchObject(conflict);
    expect(await propose({ commit: merged, replaces: one })).toMatchObject(conflict);
    await expectEqual(["one"], two);
    await commit(`test $(git rev-parse origin/${branch}) = ${merged}`);
  },
  TIME_LIMIT_MS,
);

test(
  "a submodule with an SSH URL is cloned from the server, and a commit that only the session has of it is not pushed",
  async () => {
    const server = await GitServer.start();
    const [location] = await Promise.all([server.add("acme/site"), server.add("acme/lib")]);
    const [folder, published] = [await temporaryFolder(), await git(server.pathOf("acme/lib"), "rev-parse", "HEAD")];
    await git(folder, "clone", "-q", server.pathOf("acme/site"), ".");
    await git(folder, "clone", "-q", server.pathOf("acme/lib"), "a lib");
    const url = `ssh://gitea@${new URL(location).host}/acme/lib.git`;
    await commitFiles(folder, { ".gitmodules": `[submodule "lib"]\npath = a lib\nurl = ${url}\n` });
    await git(folder, "push", "-q");
    const { call, path, branch, commit } = await begin(null, { kind: "git", location });
    const push = async (command: string) => call("POST", `${path}/push`, { commit: await commit(command) });
    expect(await push(`cd 'a lib' && test -f README.md && ${add("one")} && cd .. && ${add("two")}`)).toMatchObject({
      code: "INVALID_STATE",
      detail: expect.stringContaining("The submodule a lib is at the commit"),
    });
    expect(await push(`git -C 'a lib' checkout -q ${published} && ${add("three")}`)).toMatchObject({
      detail: expect.stringContaining("An earlier commit has the submodule a lib"),
    });
    expect(await push(`git reset -q HEAD~2 && ${add("four")}`)).toMatchObject({ branch });
  },
  TIME_LIMIT_MS,
);

const LFS = "git lfs install --local >/dev/null && git lfs track '*.bin' >/dev/null";

testWith("GITEA", "git-lfs")(
  "the content of LFS files reaches a real Gitea, and a push without it fails",
  async () => {
    const host = await startGitea(GITEA);
    const { call, path, branch, commit } = await begin(host);
    expect(await call("POST", `${path}/push`, { commit: await commit(`${LFS} && ${add("a.bin")}`) })).toMatchObject({ branch });
    const media = `${new URL(host.location).origin}/api/v1/repos/acme/website/media/a.bin?ref=${encodeURIComponent(branch)}`;
    expect(await (await fetch(media, { headers: { authorization: `token ${host.token}` } })).text()).toBe("a.bin\n");
    const lost = await commit(`${add("b.bin")} && rm b.bin && rm -r .git/lfs/objects`);
    expect(await call("POST", `${path}/push`, { commit: lost })).toMatchObject({ detail: expect.stringMatching(/Git LFS .* object/) });
  },
  TIME_LIMIT_MS,
);

test(
  "a session of a folder pushes to the folder's remote, and leaves the folder unchanged",
  async () => {
    const folder = await createRepository();
    const { call, client, path, branch, commit, propose } = await begin(null, { kind: "folder", location: folder });
    const one = await commit(add("one"));
    expect(await call("POST", `${path}/push`, { commit: one })).toMatchObject({ detail: expect.stringContaining("no remote") });
    const remote = join(await temporaryFolder(), "remote.git");
    await git(folder, "clone", "-q", "--bare", ".", remote);
    await git(folder, "remote", "add", "origin", remote);
    const refs = await git(folder, "for-each-ref");
    expect(await call("POST", `${path}/push`, { commit: one })).toEqual({ commit: one, branch });
    expect(await client.next("commit.delivered")).toMatchObject({ commit: one, how: "push", branch });
    expect([await git(remote, "rev-parse", branch), await git(folder, "for-each-ref")]).toEqual([one, refs]);
    expect(await propose({ commit: one })).toMatchObject({ code: "INVALID_STATE", detail: expect.stringContaining("not at a server") });
  },
  TIME_LIMIT_MS,
);

test(
  "a folder's pull request uses the user's login only while they agree, and their signing and hooks",
  async () => {
    const host = await MockHost.start();
    const folder = await cloneOf(host);
    const [asked, ownLogin] = [join(folder, ".git/asked"), host.location.replace(/\.git$/, "")];
    await sh(
      folder,
      `git remote remove origin; git config user.name Ada; git config user.email ada@example.com; mkdir -p .git/hooks
      git config credential.helper '!touch ${asked}; echo username=ada; echo password=${host.token} #'
      git config commit.gpgSign true; git config gpg.program ${await signingProgram()}
      printf '#!/bin/sh\\nread ref commit rest; git log -1 --format=%%s $commit; exit 1' > .git/hooks/pre-push; chmod +x .git/hooks/pre-push`,
    );
    const { call, path, repositoryId, branch, commit, propose } = await begin(null, { kind: "folder", location: folder });
    const one = await commit(`${add("one")} --no-gpg-sign`);
    await sh(folder, `git remote add origin ${host.location}`);
    const question = { code: "INVALID_STATE", details: [{ path: "/body/ownLogin", message: `must be ${ownLogin}` }] };
    expect(await propose({ commit: one })).toMatchObject(question);
    expect([existsSync(asked), host.answered]).toEqual([false, []]);

    expect(await call("PATCH", `/repositories/${repositoryId}`, { ownLogin })).toMatchObject({ ownLogin });
    expect(await propose({ commit: one })).toMatchObject({ details: [{ message: "one" }, { path: "/body/skipHooks" }] });
    const { commit: signed } = await propose({ commit: one, skipHooks: true });
    expect(await git(host.pushUrl, "cat-file", "commit", branch)).toContain("\ngpgsig ");
    expect([await git(host.pushUrl, "rev-parse", branch), await commit("true")]).toEqual([signed, signed]);

    await git(folder, "remote", "set-url", "origin", `${ownLogin}-moved`);
    expect(await call("GET", `${path}/pull-request`)).toMatchObject({ details: [{ path: "/body/ownLogin" }] });
    await git(folder, "remote", "set-url", "origin", host.location);
    await call("PATCH", `/repositories/${repositoryId}`, { ownLogin: null });
    expect(await propose({ commit: signed })).toMatchObject(question);
  },
  TIME_LIMIT_MS,
);

test(
  "a session of a folder fetches the team's work, pushes its own branch, and begins from a remote branch or a pull request",
  async () => {
    const folder = await createRepository();
    const [server, colleague] = [join(folder, "../server.git"), join(folder, "../colleague")];
    await sh(
      folder,
      `git clone -q --bare . ${server}; git remote add origin ../server.git; git fetch -q; git clone -q ${server} ${colleague}; ${add("mine")}
      cd ${colleague}; ${add("theirs")}; git push -q; git checkout -qb develop; ${add("next")}; git checkout -qb login; ${add("login")}
      git push -q origin develop login login:refs/pull/7/head`,
    );
    const before = await fingerprint(folder);
    const { changes, paths, call, turn, session, another } = await startReview(folder);
    expect(session.source?.message).toBe("The folder's main is 1 commit behind origin/main.");
    await sh(colleague, `git checkout -q main; ${add("later")}; git push -q`);
    await turn(`git fetch -q; git merge -q --no-edit origin/main; ${add("work")}`);
    expect(await changes()).toMatchObject({ items: [{ path: "work" }], unpushed: { count: 1, paths: ["mine"] } });
    expect(await paths("scope=push")).toEqual(["mine", "work"]);
    await turn("git push -q; git commit -q --amend -m Work; git push -qf");
    expect(await git(server, "log", "-1", "--format=%s", session.source?.branch ?? "")).toBe("Work");
    expect(await changes()).not.toHaveProperty("unpushed");
    const push = { commit: await git(session.workspace, "rev-parse", "HEAD"), pushBack: true };
    expect(await call("POST", "/push", push)).toMatchObject({ code: "INVALID_MESSAGE" });

    const proposed = await another({ pullRequest: 7 });
    expect(proposed.session.source).toMatchObject({ remote: "origin", ref: "develop", head: "login" });
    const commit = await proposed.work(`${add("fix")}; git rev-parse HEAD`);
    expect(await proposed.paths()).toEqual(["fix", "login"]);
    expect(await proposed.call("POST", "/push", { commit, pushBack: true })).toEqual({ commit, branch: "login" });
    await sh(folder, `mv ${server} ${server}.away`);
    const offline = await another({ ref: "origin/develop" });
    expect(offline.session.source).toMatchObject({ ref: "develop", message: expect.stringContaining("origin cannot be reached") });
    expect(await offline.turn("git fetch 2>&1; git log -1 --format=%s")).toMatch(/as-last-fetched.*\nnext$/s);
    expect([await offline.paths(), await fingerprint(folder)]).toEqual([[], before]);
  },
  TIME_LIMIT_MS,
);

test("polling slows down while a session is idle, and ends after a week", () => {
  const [minute, week] = [60_000, 7 * 86_400_000];
  expect([0, 10 * minute, week, week + 1].map(watchDelay)).toEqual([10_000, minute, 10 * minute, null]);
});
