import { existsSync } from "node:fs";
import { appendFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { createRepository, git } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { agreedLocation, upstreamOf } from "../pull-requests/host-access/upstream.ts";
import { unpushedCommits } from "../pull-requests/push/folder-push.ts";
import { pushBranch } from "../pull-requests/push/remote-branches.ts";
import { listRefs } from "../remotes/session-branches.ts";
import { folderServers, gitForServers, listServer, omittedServers, pushServer } from "./folder-servers.ts";

test("a remote whose name cannot be part of a URL is left out, and named", async () => {
  const location = await createRepository();
  for (const name of ["team/ada", "origin"]) await git(location, "remote", "add", name, "/shop.git");
  expect((await folderServers({ location, isOwn: true })).map(({ name }) => name)).toEqual(["origin"]);
  expect(await omittedServers(location)).toEqual([expect.stringMatching(/: team\/ada\.$/)]);
});

test("commits of the project's remote are not unpushed, whatever its name", async () => {
  const folder = await createRepository();
  await sh(folder, "git remote add origin /fork.git; git remote add team /shop.git; git update-ref refs/remotes/team/main HEAD");
  const unpushed = () => unpushedCommits(folder, {}, join(folder, ".git"), "HEAD");
  expect(await unpushed()).toMatchObject({ count: 1 });
  await git(folder, "config", "remote.team.gh-resolved", "base");
  expect(await unpushed()).toBeNull();
});

test("a login that hangs ends at the time limit", async () => {
  const folder = await createRepository();
  await git(folder, "config", "core.sshCommand", "touch started; read line #");
  await git(folder, "config", "ssh.variant", "simple");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const listing = listServer({ location: folder }, "origin", "work.invalid:shop.git", []).catch(String);
  await vi.waitUntil(() => existsSync(join(folder, "started")), { timeout: 10_000 });
  vi.advanceTimersByTime(20_000);
  vi.useRealTimers();
  expect(await listing).toContain("The remote origin cannot be reached: It has not answered within 20 seconds.");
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
    expect(
      await pushServer(folder, { source: { ref: "main" } }).then(
        ({ pushUrl }) => pushUrl,
        (error: { code: string }) => error.code,
      ),
      settings,
    ).toBe(expected);
  }
});

test("pull requests go to an upstream at the same server, unless they are at the fork or the user has chosen that", async () => {
  const location = await temporaryFolder();
  await sh(location, "git init -q --template=; git remote add upstream https://git.example/acme/Shop.git");
  const pathFor = async (fields: object, url = "https://git.example/ada/shop") =>
    (await upstreamOf(stub({ location, isOwn: true }), url, { source: null, pullRequest: null, ...fields }))?.path;
  expect(await pathFor({})).toBe("acme/Shop");
  expect(await pathFor({}, "https://other.example/ada/shop")).toBeUndefined();
  expect(await pathFor({ pullRequest: { url: "https://git.example/ada/shop/pulls/1" } })).toBeUndefined();
  await sh(location, "git remote add origin https://git.example/ada/shop; git config remote.origin.gh-resolved base");
  expect(await pathFor({})).toBeUndefined();
});

const [PROJECT, FORK] = ["https://git.example/acme/shop", "https://git.example/ada/shop"];
const FORKED = `git remote rename origin upstream; git remote add origin ${FORK}`;
const CLONED = `git remote set-url origin ${FORK}`;
const ADDED = `git remote add mine ${FORK}`;
const BY_DEFAULT = `${ADDED}; git config remote.pushDefault mine`;

test.each([
  ["gh repo fork --remote", FORKED, null, FORK, PROJECT],
  ["gh repo clone", `${CLONED}; git remote add upstream ${PROJECT}; git config remote.upstream.gh-resolved base`, null, FORK, PROJECT],
  ["a default without a remote", `${CLONED}; git config remote.origin.gh-resolved acme/shop`, null, FORK, PROJECT],
  ["the default of glab", `${CLONED}; git config remote.origin.glab-resolved-base base:acme/shop`, null, FORK, PROJECT],
  ["the head of glab", `${ADDED}; git config remote.mine.glab-resolved-head head`, null, FORK, PROJECT],
  ["a further remote", ADDED, null, PROJECT, PROJECT],
  ["pushDefault", BY_DEFAULT, null, FORK, PROJECT],
  ["pushRemote", `git remote add my/own ${FORK}; git config branch.main.pushRemote my/own`, null, FORK, PROJECT],
  ["pushurl", `git remote set-url --push origin ${FORK}`, null, FORK, PROJECT],
  ["a pull request from the fork", FORKED, { url: `${PROJECT}/pull/1`, pushRemote: "origin" }, FORK, PROJECT],
  ["a setting after the pull request", BY_DEFAULT, { url: `${PROJECT}/pull/1`, pushRemote: "origin" }, PROJECT, PROJECT],
  ["a pull request of 0.3.0 in the project", FORKED, { url: `${PROJECT}/pull/1` }, PROJECT, PROJECT],
  ["a pull request of 0.3.0 in a renamed fork", BY_DEFAULT, { url: `${FORK}-2/pull/1` }, FORK, FORK],
  ["a pull request of 0.3.0 at a second URL", `git remote set-url --add origin ${FORK}`, { url: `${FORK}/pull/1` }, FORK, FORK],
])("the repositories for the push and the pull request: %s", async (_name, script, pullRequest, pushed, proposed) => {
  const location = await temporaryFolder();
  await sh(location, `git init -q --template=; git remote add origin ${PROJECT}; git config branch.main.remote origin; ${script}`);
  const session = { source: { ref: "main" }, pullRequest };
  const { pushUrl } = await pushServer(location, session);
  const upstream = await upstreamOf({ location, isOwn: true }, pushUrl, session);
  expect([pushUrl, upstream?.url ?? pushUrl]).toEqual([pushed, proposed]);
});

test.each([
  `https://git.example/orgs/acme/sso?authorization_request=${"A5PN".repeat(40)}`,
  "https://git.example/groups/acme/-/saml/sso?token=aB3xYz12",
])("a denied fetch or push has the server's reason and link, also after a long banner: %#", async (link) => {
  const location = await createRepository();
  const reason = ["The organization requires SAML SSO.", `To continue, visit ${link}`, "and try again."];
  await writeFile(join(location, "denial"), `${"Welcome. ".repeat(60)}\nERROR: ${reason.join("\n")}\nhttps://git.example/a?key=hidden\n`);
  await sh(location, "git config core.sshCommand 'cat denial >&2; false'; git config ssh.variant simple");
  const access = { git: await gitForServers({ location }), url: "work.invalid:shop.git" };
  const { signal } = new AbortController();
  const expected = `${reason.join(" ")} https://git.example/a Welcome.`;
  await expect(listServer({ location }, "origin", access.url, [])).rejects.toThrow(expected);
  await expect(listRefs(access, signal)).rejects.toThrow(expected);
  await expect(pushBranch(stub(access), { commit: "HEAD", branch: "fix" }, signal)).rejects.toThrow(expected);
});

test("the agreement for a fork covers its project but no other remote, until the fork's remote changes", async () => {
  const location = await temporaryFolder();
  await sh(location, `git init -q --template=; git remote add origin ${PROJECT}; ${FORKED}; git remote add other ${PROJECT}-2`);
  const folder = { location, isOwn: true, ownLogin: { remote: FORK, location: "https://example.com/git/ada/shop" } };
  expect(await agreedLocation(folder, PROJECT)).toBe("https://example.com/git/acme/shop");
  expect(await agreedLocation(folder, `${PROJECT}-2`)).toBeNull();
  await sh(location, `git remote set-url origin ${FORK}-2`);
  expect(await agreedLocation(folder, PROJECT)).toBeNull();
});
