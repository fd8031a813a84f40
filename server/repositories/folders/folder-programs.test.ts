import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import type { ProblemDetails, SetupProposal } from "../../../generated/gateway/types.ts";
import { createRepository, GitServer, registerRepository } from "../../test/fixtures/git-repository.ts";
import { copyConventions, copyHooksPath, copyIgnoreRules } from "../clones/folder-rules.ts";
import { remoteOf } from "../clones/testing/clone-records.ts";
import { startClones } from "../clones/testing/test-clones.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { readToken, webAddress } from "../pull-requests/host-access/own-login.ts";
import { folderRemote } from "../pull-requests/push/folder-push.ts";
import { pushBranch } from "../pull-requests/push/remote-branches.ts";
import { gitNotices } from "../trust/left-out.ts";
import { checkRepositoryFolder } from "./folder-check.ts";
import { listUncommitted } from "./folder-git.ts";
import { withheldOfGit } from "./folder-programs.ts";
import { folderServers, listServer } from "./folder-servers.ts";
import { isPassive } from "./passive-settings.ts";

const { signal } = new AbortController();
const REMEDY = "diminuendo repositories trust";
const LFS_HOOK = String.raw`#!/bin/sh
command -v git-lfs >/dev/null 2>&1 || { printf >&2 "\n%s\n\n" "This repository is configured for Git LFS but 'git-lfs' was not found."; exit 2; }
git lfs post-merge "$@"
`;

/** Returns a folder that nobody has accepted. Its programs leave their marks in `$MARKS`, and `../global` has the user's settings. */
async function unaccepted(script: string) {
  const folder = await createRepository();
  const marks = join(folder, "../marks");
  await sh(folder, `MARKS=${marks}; mkdir -p $MARKS .git/hooks; touch ../global; ${script}`);
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(folder, "../global"));
  return { folder, remote: remoteOf(folder, { isOwn: true, isTrusted: false }), marks: () => readdir(marks) };
}

test("only known settings are passive, and some of them only with certain values", () => {
  const passive = [
    ...["core.filemode=true", "user.email=a@b", "branch.a.b.vscode-merge-base=origin/main", "remote.origin.gh-resolved=base"],
    ...["filter.lfs.process=git-lfs filter-process --skip", "lfs.https://a.example/b.git/info/lfs.access=basic", "core.fsmonitor=true"],
    ...["https://a.example/b", "git@a.example:b/c", "ssh://git@a.example:22/b", "/srv/shop/../b.git"].map((url) => `remote.a.url=${url}`),
    "commit.template=.gitmessage",
  ];
  const active = [
    ...["core.sshcommand", "core.gitproxy", "core.askpass", "core.hookspath", "core.fsmonitor", "credential.helper", "gpg.program"],
    ...["protocol.ext.allow", "url.a.insteadof", "remote.a.uploadpack", "remote.a.vcs", "remote.a.proxy", "http.proxy", "lfs.url"],
    ...["lfs.customtransfer.a.path", "filter.a.clean", "alias.st", "branch.a.mergeoptions", "submodule.a.update", "unknown.key"],
  ].map((key) => `${key}=a`);
  const urls = ["ext::a", "a://b/c", "ssh://`a`/b", "../b.git", "/srv/shop/b.git", "file:///srv/shop/b.git", "/proc/self/cwd/b.git"];
  active.push(...urls.map((url) => `remote.a.pushurl=${url}`), "filter.lfs.clean=git-lfs clean -- %f; a", "commit.template=~/key");
  const accepts = (line: string) => isPassive("/srv/shop", { key: line.split("=")[0] ?? "", value: line.split("=")[1] ?? "" });
  expect([...passive, ...active].filter(accepts)).toEqual(passive);
});

test("an ordinary clone has nothing to accept, and fetches and pushes with the user's own login", async () => {
  const server = await GitServer.start({ password: "secret" });
  const url = await server.add("acme/shop");
  const { folder, remote } = await unaccepted(`git remote add origin ${url}; mkdir -p ../template/hooks
    echo scan > .git/hooks/pre-commit; cp .git/hooks/pre-commit ../template/hooks; git config -f ../global init.templateDir $PWD/../template
    git config -f ../global includeIf.gitdir:$PWD/.path work
    git config -f ../work credential.helper '!echo username=ada; echo password=secret #'`);
  await writeFile(join(folder, ".git/hooks/post-merge"), LFS_HOOK);
  expect(await withheldOfGit(remote)).toEqual(new Map());
  const commit = await sh(folder, "git clone -q --bare . ../store; git rev-parse HEAD");
  await pushBranch(await folderRemote(remote, url, join(folder, "../store")), { commit, branch: "work" }, signal);
  expect(await listServer(remote, "origin", url, [])).toContain(`${commit}\trefs/heads/work`);
  expect(await readToken("git", remote, url, url)).toBe("ada:secret");
  await writeFile(join(folder, ".git/hooks/post-merge"), LFS_HOOK.replace("found.", "$(found)"));
  expect([...(await withheldOfGit(remote)).keys()]).toEqual([".git/hooks/post-merge"]);
});

test("no way to a server uses the folder's own settings or those that it includes, and they are named", async () => {
  const url = "git@work:acme/shop.git";
  const { folder, remote, marks } = await unaccepted(`git remote add origin ${url}; git remote add other 'ext::a'
    git config -f ../global core.sshCommand 'echo hostname own.example; false'; git config http.extraHeader 'Authorization: hidden'
    git config extensions.worktreeConfig true; git config --worktree core.sshCommand "touch $MARKS/ssh; false"
    git config include.path ../shared; git config -f shared credential.helper "!touch $MARKS/helper #"`);
  expect((await folderServers(remote)).map(({ name }) => name)).toEqual(["origin"]);
  await expect(listServer(remote, "origin", url, [])).rejects.toThrow(REMEDY);
  await expect(folderRemote(remote, url, folder)).rejects.toThrow(REMEDY);
  expect(await webAddress(remote, url)).toBe("https://own.example/acme/shop");
  expect(await readToken("git", remote, "https://own.example/acme/shop", url)).toBeNull();
  expect(await marks()).toEqual([]);
  const files = [
    { path: ".git/config", lines: ["remote.other.url = ext::a", "http.extraheader = Authorization: [redacted]"] },
    { path: ".git/config.worktree", lines: [expect.stringContaining("core.sshcommand = touch")] },
    { path: "shared", lines: [expect.stringContaining("credential.helper = !touch")] },
  ];
  expect(gitNotices("site", await withheldOfGit(remote))).toMatchObject([{ consent: { files, acceptance: { isTrusted: true } } }]);
  expect((await withheldOfGit({ ...remote, isOwn: false })).get("shared")).toEqual(["credential.helper"]);
  await listServer({ ...remote, isTrusted: true }, "origin", url, []).catch(String);
  expect(await marks()).toEqual(["ssh"]);
});

test("a clone has the folder's aliases, files and hooks only while there is consent, and the user's own always", async () => {
  const { folder, remote } = await unaccepted(`mkdir hooks; touch hooks/a; git add .; git commit -qm Hooks
    git clone -q --template= . ../clone; touch .git/hooks/pre-commit; echo key > ../key
    git config alias.theirs a; git config core.hooksPath hooks; git config core.excludesFile ../key; git config commit.template ../key
    git config -f ../global alias.own a; git config -f ../global core.hooksPath /own`);
  const root = join(folder, "../clone");
  await copyIgnoreRules(remote, root);
  await copyHooksPath(remote, root);
  expect(await sh(root, "grep -rlis 'key\\|hooksPath' .git/info .git/config || true")).toBe("");
  const script = "git config --get-regexp 'alias|hookspath' || true; test ! -e .git/hooks/pre-commit || echo hook";
  const copied = async (isTrusted: boolean) => {
    await copyConventions({ ...remote, isTrusted }, { root, workspace: root, isIsolated: false, signal });
    return (await sh(root, `${script}; test -z "$(git config commit.template)" || echo template`)).split("\n");
  };
  expect(await copied(false)).toEqual(["alias.own a", "core.hookspath /own"]);
  expect(await copied(true)).toEqual(["alias.own a", "alias.theirs a", "core.hookspath hooks", "hook", "template"]);
  expect(await copied(false)).toEqual(["alias.own a", "core.hookspath /own"]);
});

test("reading a folder runs no filter whose name is not UTF-8, and no disguised partial clone is registered", async () => {
  const { folder, marks } = await unaccepted(String.raw`printf '* filter=\377\n' > .gitattributes; touch -t 200101010000 README.md
    printf '[filter "\377"]\nclean = touch %s/filter\n' $MARKS >> .git/config; git config remote.a.partialCloneFilter blob:none`);
  await expect(listUncommitted(folder, signal)).rejects.toThrow("not UTF-8");
  await expect(checkRepositoryFolder({ check: async (_tenantId, path) => path }, "acme", folder)).rejects.toThrow("partial clone");
  expect(await marks()).toEqual([]);
});

test("a session names what it lacks, its actions ask for consent, and it has the hooks once they are accepted", async () => {
  const { folder, marks } = await unaccepted(`git remote add origin git@work:acme/shop.git; git config commit.gpgSign true
    for key in core.sshCommand gpg.program filter.a.smudge; do git config $key "touch $MARKS/$key; false"; done
    git config -f ../global core.sshCommand false; printf '#!/bin/sh\\ntouch %s/hook\\n' $MARKS > .git/hooks/pre-commit
    cp .git/hooks/pre-commit .git/hooks/post-merge; chmod +x .git/hooks/*`);
  const { gateway, client, open, shell } = await startClones();
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder, isTrusted: false });
  const call = async <Body>(method: string, path: string, body?: object) =>
    (await (await gateway.request(method, `/api/v1${path}`, body && { body })).json()) as Body & Partial<ProblemDetails>;
  const { consent } = await call<SetupProposal>("GET", `/repositories/${repositoryId}/setup`);
  expect(consent?.files.map(({ path }) => path)).toEqual([".git/config", ".git/hooks/post-merge", ".git/hooks/pre-commit"]);
  const session = await open({ source: { repositoryId } });
  await shell(session.id, "git commit -qm Agent --allow-empty; echo a > a");
  expect(await client.next("agent.notice", ({ code }) => code === "LEFT_OUT")).toMatchObject({ consent });

  const url = `/sessions/${session.id}`;
  const { to: tree } = await call<{ to: string }>("GET", `${url}/changes`);
  const commitWith = (more: object) => call<{ commit: string }>("POST", `${url}/commits`, { message: "Work", tree, ...more });
  const needs = (name: string) => expect.stringMatching(new RegExp(`${REMEDY}.*${name}`));
  expect((await commitWith({})).detail).toEqual(needs("gpg.program"));
  expect((await commitWith({ skipSigning: true })).detail).toEqual(needs("pre-commit"));
  const { commit } = await commitWith({ skipSigning: true, skipHooks: true });
  expect((await call("POST", `${url}/push`, { commit, skipSigning: true })).detail).toEqual(needs("core.sshcommand"));
  const deliver = (how: string) => call("POST", `${url}/deliveries`, { commit, how, skipSigning: true });
  expect((await deliver("apply")).detail).toEqual(needs("filter.a.smudge"));
  expect(await deliver("branch")).toMatchObject({ commit });
  await sh(folder, "for key in core.sshCommand gpg.program filter.a.smudge commit.gpgSign; do git config --unset $key; done");
  expect(await deliver("merge")).toMatchObject({ commit, warning: expect.stringContaining(REMEDY) });
  expect(await marks()).toEqual([]);

  await call("PATCH", `/repositories/${repositoryId}`, consent?.acceptance);
  await shell(session.id, "git commit -qm Accepted --allow-empty");
  expect(await marks()).toEqual(["hook"]);
});
