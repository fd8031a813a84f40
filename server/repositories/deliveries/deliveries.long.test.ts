import { join } from "node:path";
import { expect, test } from "vitest";
import type { CommitReceipt, DeliveryReceipt } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { fingerprint } from "../clones/testing/test-clones.ts";
import { sh, startReview } from "./testing/test-review.ts";

const LINES = "1\n2\n3\n4\n5\n6\n7\n8\n9\n";

async function startDeliveries(...given: Parameters<typeof startReview>) {
  const review = await startReview(...given);
  const deliver = (how: string, commit: string | null, fields: object = {}) =>
    review.call<DeliveryReceipt>("POST", "/deliveries", { commit, how, ...fields });
  /** Returns the files that a delivery is rejected for, after checking that it has changed nothing. */
  const rejected = async (how: string, commit: string | null) => {
    const before = await fingerprint(given[0]);
    const { code, details = [] } = await deliver(how, commit);
    expect(await fingerprint(given[0])).toEqual(before);
    return [code, ...details.map(({ path, message }) => `${path} ${message}`)];
  };
  /** Runs a script in the workspace, and returns the changes after it. */
  const reviewed = async (script: string) => {
    await review.work(script);
    return review.changes("scope=uncommitted");
  };
  return { ...review, deliver, rejected, reviewed };
}

test("a branch changes nothing else in the folder, and replaces commits only if asked", async () => {
  const folder = await createRepository();
  const { session, call, deliver, rejected, reviewed } = await startDeliveries(folder);
  const branch = session.source?.branch;
  const { head: first, checkpoint } = await reviewed("echo 1 > a; git add a; git commit -qm One; git tag v1");
  const others = async () => (await fingerprint(folder)).filter((line) => !/\.git\/(objects|(logs\/)?refs\/heads\/diminuendo)/.test(line));
  const before = await others();
  const receipt = { how: "branch", branch, commit: first };
  const receipts = await Promise.all([deliver("branch", first), call("POST", "/deliveries", { commit: first })]);
  expect(receipts).toEqual(expect.arrayContaining([receipt, { ...receipt, unchanged: true }]));
  expect(await others()).toEqual(before);
  expect(await deliver("branch", "1".repeat(40))).toMatchObject({ code: "NOT_FOUND" });
  for (const how of ["branch", "merge"]) expect(await deliver(how, checkpoint)).toMatchObject({ code: "INVALID_STATE" });
  const delivered = { type: "commit.delivered", ...receipt, userId: session.createdBy };
  expect(await call("GET", "/events")).toHaveProperty("items", expect.arrayContaining([expect.objectContaining(delivered)]));

  const { head: second } = await reviewed("git commit -q --amend -m Amended");
  expect(await rejected("branch", second)).toEqual(["CONFLICT", expect.stringMatching(`^/body/replaces .*${first}`)]);
  await sh(folder, `git worktree add -q ../linked ${branch}`);
  expect(await deliver("branch", second, { replaces: first })).toMatchObject({
    code: "CONFLICT",
    detail: expect.stringContaining("checked out"),
  });
  await sh(folder, "git worktree remove ../linked");
  await deliver("branch", second, { replaces: first });
  expect(await sh(folder, `git fsck --no-dangling; git rev-parse ${branch}`)).toBe(second);
});

test("apply adds to uncommitted files, can be repeated, and neither overwrites nor follows anything", async () => {
  const folder = await createRepository({ a: LINES, gone: "", "d/x": "", ".gitignore": "ignored\n" });
  await sh(folder, "sed -i s/5/five/ a; git add a; echo mine > secret; mkdir ../outside");
  const { deliver, rejected, reviewed } = await startDeliveries(folder, { includeUncommitted: true });
  const one = await reviewed("sed -i s/1/one/ a; rm -r gone d; echo file > d; mkdir out; echo x > out/x; echo new > new; chmod +x new");
  await sh(folder, "sed -i s/9/nine/ a; ln -s ../outside out; echo mine > new; touch d/ignored");
  expect(await rejected("apply", one.checkpoint)).toEqual(["CONFLICT", "/body/how d/ignored", "/body/how new", "/body/how out"]);

  await sh(folder, "rm out new d/ignored");
  const before = await fingerprint(join(folder, ".git"));
  expect(await deliver("apply", one.checkpoint)).toEqual({ how: "apply" });
  expect(await deliver("apply", one.checkpoint)).toEqual({ how: "apply", unchanged: true });
  expect(await sh(folder, "test -x new; ls; cat d; xargs < a")).toBe("a\nd\nnew\nout\nsecret\nfile\none 2 3 4 five 6 7 8 nine");
  const two = await reviewed("sed -i s/one/first/ a; rm -r out; echo newer > new; echo secret >> .gitignore");
  expect(await deliver("apply", two.checkpoint)).toEqual({ how: "apply" });
  expect(await sh(folder, "ls; cat new; xargs < a")).toBe("a\nd\nnew\nsecret\nnewer\nfirst 2 3 4 five 6 7 8 nine");
  expect(await fingerprint(join(folder, ".git"))).toEqual(before);
});

test("personal files are marked and stay out of commits until chosen, and the review has the commits that a push publishes", async () => {
  const folder = await createRepository({ a: "1\n", b: "1\n", "CLAUDE.local.md": "" });
  await sh(
    folder,
    `git remote add origin ../server; git update-ref refs/remotes/origin/main HEAD; touch trial; git add trial; git commit -qm Trial
    echo mine > a; echo mine too > b; echo notes > notes; echo swept > swept`,
  );
  const { call, changes, reviewed, work } = await startDeliveries(folder, { includeUncommitted: true });
  await work(`echo more >> b; mv notes moved; echo x > CLAUDE.local.md; mkdir .claude; touch .claude/settings.local.json work
    git add swept; git commit -qm Swept`);
  const { items, to: tree, ...page } = await changes("scope=push");
  expect(items.map(({ path, personal = "" }) => `${path}:${personal}`).join(" ")).toBe(
    "CLAUDE.local.md:settings a:included b:edited moved:edited swept:included trial: work:",
  );
  expect(page).toMatchObject({ committedPersonal: ["swept"], unpushed: { count: 1, commits: [{ subject: "Trial" }], paths: ["trial"] } });
  const commit = (fields: object) => call<CommitReceipt>("POST", "/commits", { message: "Work", tree, ...fields });
  expect((await commit({})).omitted?.sort()).toEqual(["CLAUDE.local.md", "a", "b", "moved"]);
  expect(await commit({ omitPersonal: true })).toMatchObject({ code: "INVALID_STATE", detail: expect.stringContaining("personal files") });
  await work("git commit-tree -p HEAD~ -m Other HEAD^{tree} > .git/MERGE_HEAD; git add a");
  expect((await commit({ omitPersonal: true })).omitted).toContain("a");
  expect(await work("git diff --name-only HEAD^2 HEAD")).toBe("");
  expect(await commit({ omitPersonal: false })).toMatchObject({ omitted: ["CLAUDE.local.md"] });
  expect(await changes()).toMatchObject({ onlyPersonalUncommitted: true, committedPersonal: ["swept"] });
  expect((await reviewed("echo later >> a")).items.map(({ personal }) => personal)).toEqual(["settings", undefined]);
});

test("the first commit of an empty repository is reviewed and merged", async () => {
  const folder = await createRepository();
  await sh(folder, "rm -rf .git README.md; git init -qb main");
  const { gateway, call, changes, deliver, work } = await startDeliveries(folder);
  await work("echo 1 > a");
  const { to: tree, ...reviewed } = await changes();
  expect(reviewed).toMatchObject({ items: [{ path: "a" }], head: null });
  expect(reviewed.warning).toBeUndefined();
  const { commit } = await call<CommitReceipt>("POST", "/commits", { message: "First", tree });
  expect(await changes()).toMatchObject({ items: [{ path: "a" }], commits: [{ subject: "First" }] });
  expect(await deliver("merge", commit)).toMatchObject({ branch: "main" });
  expect(await sh(folder, "git status --porcelain; cat a")).toBe("1");
  const journal = async () => (await gateway.request("GET", "/api/v1/journal")).text();
  await expect.poll(journal).toMatch(/session\.delivered.*session\.committed/);
});

testWith("git-lfs")("files of LFS arrive with their content", async () => {
  const folder = await createRepository({ ".gitattributes": "*.bin filter=lfs -text\n" });
  await sh(folder, "git lfs install --local --skip-repo; echo old > a.bin; git add .; git commit -qm Large");
  const { call, deliver, reviewed } = await startDeliveries(folder);
  const { to: tree, checkpoint } = await reviewed("echo new > a.bin");
  const { commit } = await call<CommitReceipt>("POST", "/commits", { message: "New", tree });
  expect(await deliver("apply", checkpoint)).toEqual({ how: "apply" });
  expect(await sh(folder, "cat a.bin; git checkout -q a.bin")).toBe("new");
  await deliver("merge", commit);
  expect(await sh(folder, "git status --porcelain; cat a.bin; git show HEAD:a.bin")).toMatch(/^new\nversion https/);
});
