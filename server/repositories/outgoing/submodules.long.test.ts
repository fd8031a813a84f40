import { join } from "node:path";
import { expect, test } from "vitest";
import { commitFiles, createRepository, GitServer, git, registerRepository } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startClones } from "../clones/testing/test-clones.ts";
import { sh, startReview } from "../deliveries/testing/test-review.ts";
import { startLanding } from "../landings/testing/test-landings.ts";

const SUBMODULE = "git -c protocol.file.allow=always submodule -q";
const COMMIT = "git -c user.name=Ada -c user.email=ada@example.com commit -q --allow-empty -am Work";
const rejected = (text: string) => ({ code: "INVALID_STATE", detail: expect.stringContaining(text) });

/** Returns a session on a folder whose submodule `lib` has the submodule `inner`. Both have a folder as their server. */
async function startWithSubmodules() {
  const [folder, lib, inner] = await Promise.all([createRepository(), createRepository(), createRepository()]);
  await sh(lib, `${SUBMODULE} add ${inner} inner; ${COMMIT}`);
  await sh(folder, `${SUBMODULE} add ${lib} lib; ${SUBMODULE} update --init --recursive; ${COMMIT}`);
  const review = await startReview(folder);
  return {
    ...review,
    commit: async (fields = {}) => review.call("POST", "/commits", { message: "Work", tree: (await review.changes()).to, ...fields }),
    async deliver(how: string) {
      await review.changes();
      return review.call("POST", "/deliveries", { how, commit: await review.work("git rev-parse HEAD") });
    },
  };
}

test("a new file in a nested submodule prevents each delivery, and a commit of all files", async () => {
  const { work, commit, deliver } = await startWithSubmodules();
  await work("touch a lib/inner/new");
  const rejection = rejected("Uncommitted changes in a submodule cannot be delivered: lib.");
  expect(await commit()).toMatchObject(rejection);
  expect(await commit({ paths: ["a"] })).toHaveProperty("commit");
  for (const how of ["branch", "merge", "apply"]) expect(await deliver(how), how).toMatchObject(rejection);
  await work("rm lib/inner/new");
  expect(await deliver("merge")).toMatchObject({ how: "merge" });
});

test("a commit is delivered only when the servers of its submodules have theirs", async () => {
  const { work, commit, deliver } = await startWithSubmodules();
  await work(`cd lib/inner; ${COMMIT}; cd ..; ${COMMIT}`);
  expect(await commit()).toMatchObject(rejected("The submodule lib is at the commit"));
  await work(`${COMMIT}; git -C lib push -q origin HEAD:refs/heads/new`);
  for (const how of ["branch", "merge"])
    expect(await deliver(how), how).toMatchObject(rejected("The submodule lib/inner is at the commit"));
  await work("git -C lib/inner push -q origin HEAD:refs/heads/new");
  expect(await deliver("merge")).toMatchObject({ how: "merge" });
});

test("a commit does not return a submodule to an earlier commit, unless that is staged", async () => {
  const { work, commit } = await startWithSubmodules();
  await work(`(cd lib; ${COMMIT}; git push -q origin HEAD:refs/heads/new); ${COMMIT}; git -C lib checkout -q HEAD~1; touch a`);
  expect(await commit()).toMatchObject(rejected("The submodule lib is checked out at an earlier commit"));
  expect(await commit({ paths: ["a"] })).toHaveProperty("commit");
  await work("git add lib");
  expect(await commit()).toHaveProperty("commit");
});

test("a submodule needs a URL that others can clone, in each commit", async () => {
  const { work, deliver, session } = await startWithSubmodules();
  await work(`git init -q own; (cd own; ${COMMIT}); git add own; ${COMMIT}`);
  expect(await deliver("branch")).toMatchObject(rejected("but has no URL in .gitmodules"));
  await work(`git rm -q --cached own; ${SUBMODULE} add ${join(session.workspace, "own")} own; ${COMMIT}`);
  expect(await deliver("branch")).toMatchObject(rejected("which its server lacks"));
  await work(`git rm -qf own; ${COMMIT}`);
  expect(await deliver("branch")).toMatchObject(rejected("An earlier commit has the submodule own"));
  await work(`git reset -q --hard HEAD~3; git rm -q .gitmodules; ${COMMIT}`);
  expect(await deliver("branch")).toMatchObject(rejected("but has no URL in .gitmodules"));
});

test("the gateway contacts no server that only the agent has named, and relies on the submodule's branches", async () => {
  const { turn, work, deliver } = await startWithSubmodules();
  const server = await GitServer.start();
  await work(`${SUBMODULE} add ${await server.add("acme/new")} new; (cd new; ${COMMIT}); ${COMMIT}`);
  const requests = server.arrived.length;
  expect(await deliver("branch")).toMatchObject(rejected("which the gateway cannot find at its server"));
  expect(server.arrived).toHaveLength(requests);
  await turn("git -C new push -q");
  expect(await deliver("branch")).toMatchObject({ how: "branch" });
});

test("the agent's push to a server is checked, also from another clone, for a submodule at another server", async () => {
  const [server, other, folder] = await Promise.all([GitServer.start(), GitServer.start(), temporaryFolder()]);
  const [location, lib] = await Promise.all([server.add("acme/site"), other.add("acme/lib")]);
  await sh(folder, `git clone -q ${server.pathOf("acme/site")} .; ${SUBMODULE} add ${lib} lib; ${COMMIT}; git push -q`);
  const { gateway, open, shell } = await startClones();
  const { id } = await open({ source: { repositoryId: (await registerRepository(gateway, { kind: "git", location })).id } });
  // The mirror lacks this commit.
  await commitFiles(folder, { theirs: "1\n" });
  await git(folder, "push", "-q");
  const move = `${SUBMODULE} update --init; (cd lib; ${COMMIT}); ${COMMIT}`;
  const push = "git push -q origin HEAD:refs/heads/work 2>&1; true";
  expect(await shell(id, `git clone -q ${location} .git/copy; cd .git/copy; ${move}; ${push}`)).toMatch(
    /The submodule lib is at the commit \w+, which its server lacks/,
  );
  expect(await git(server.pathOf("acme/site"), "branch", "--list", "work")).toBe("");
  expect(await shell(id, `cd .git/copy; git -C lib push -q origin HEAD:refs/heads/new; ${push}`)).toBe("");
  expect(await git(server.pathOf("acme/site"), "rev-parse", "work:lib")).toBe(await git(other.pathOf("acme/lib"), "rev-parse", "new"));
});

test("a landing is held for a commit that only the session has, and does not start with edits in a submodule", async () => {
  const { folder, work, land, until, call } = await startLanding();
  await sh(folder, `${SUBMODULE} add ${await createRepository()} lib/theme; ${COMMIT}`);
  const moved = await work(`(cd lib/theme; ${COMMIT}); ${COMMIT}`);
  await land(moved);
  expect(await until(moved)).toMatchObject({ state: "held", message: expect.stringContaining("The submodule lib/theme is at the commit") });
  const edited = await work("touch lib/theme/new");
  expect(await call("POST", `/sessions/${edited}/landings`, { commitMessage: "Work" })).toMatchObject(rejected("delivered: lib/theme."));
});
