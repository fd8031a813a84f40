import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { DeliveryReceipt } from "../../../../generated/gateway/types.ts";
import { commitFiles, createRepository } from "../../../test/fixtures/git-repository.ts";
import { fingerprint } from "../clones/testing/test-clones.ts";
import { sh, startReview } from "./testing/test-review.ts";

const LINES = "1\n2\n3\n4\n5\n6\n7\n8\n9\n";

async function startDeliveries(...given: Parameters<typeof startReview>) {
  const review = await startReview(...given);
  const deliver = async (how: string, fields: object = {}) => {
    const { head, checkpoint } = await review.changes("scope=uncommitted");
    return review.call<DeliveryReceipt>("POST", "/deliveries", { commit: how === "apply" ? checkpoint : head, how, ...fields });
  };
  /** Returns the files that a delivery is rejected for, after checking that it has changed nothing. */
  const rejected = async (how: string) => {
    const before = await fingerprint(given[0]);
    const { code, details = [] } = await deliver(how);
    expect(await fingerprint(given[0])).toEqual(before);
    return [code, ...details.map(({ path, message }) => `${path} ${message}`)];
  };
  return { ...review, deliver, rejected };
}

test("a branch changes nothing else in the folder, and replaces commits only if asked", async () => {
  const folder = await createRepository();
  const { session, changes, deliver, rejected, work } = await startDeliveries(folder);
  const branch = session.source?.branch;
  const first = await work("echo 1 > a; git add a; git commit -qm One; git tag v1; git rev-parse HEAD");
  const others = async () => (await fingerprint(folder)).filter((line) => !/\.git\/(objects|(logs\/)?refs\/heads\/diminuendo)/.test(line));
  const before = await others();
  expect(await Promise.all([deliver("branch"), deliver("branch")])).toEqual(Array(2).fill({ how: "branch", branch, commit: first }));
  expect(await others()).toEqual(before);
  expect(await deliver("branch", { commit: "1".repeat(40) })).toMatchObject({ code: "NOT_FOUND" });
  expect(await deliver("branch", { commit: (await changes()).checkpoint })).toMatchObject({ code: "INVALID_STATE" });

  const second = await work("git commit -q --amend -m Amended; git rev-parse HEAD");
  expect(await rejected("branch")).toEqual(["CONFLICT", expect.stringMatching(`^/body/replaces .*${first}`)]);
  await sh(folder, `git worktree add -q ../linked ${branch}`);
  expect(await deliver("branch", { replaces: first })).toMatchObject({ code: "CONFLICT", detail: expect.stringContaining("checked out") });
  await sh(folder, "git worktree remove ../linked");
  await deliver("branch", { replaces: first });
  expect(await sh(folder, `git fsck --no-dangling; git rev-parse ${branch}`)).toBe(second);
});

test("a merge loses nothing of the folder, and runs no program that the session has chosen", async () => {
  const folder = await createRepository({ a: LINES, b: "1\n", ".gitignore": ".env\n", ".gitattributes": "a merge=own diff=own\n" });
  const mark = join(folder, "../ran");
  await sh(
    folder,
    `echo secret > .env; git config core.hooksPath hooks; git config core.autocrlf true; git config branch.main.mergeOptions --squash
    for key in filter.own.smudge filter.own.clean merge.own.driver diff.own.textconv; do git config $key 'touch ${mark}; cat'; done`,
  );
  const { changes, deliver, rejected, work } = await startDeliveries(folder);
  await work(`sed -i s/1/one/ a; echo 2 > b; echo agent > .env; mkdir hooks; echo 'b filter=own' >> .gitattributes
    for name in post-merge reference-transaction post-index-change; do printf '#!/bin/sh\\ntouch ${mark}\\n' > hooks/$name; done
    chmod +x hooks/*; git add -f .; git commit -qm Work`);
  expect((await changes()).items.filter(({ hook }) => hook)).toHaveLength(3);
  expect(await rejected("merge")).toEqual(["CONFLICT", "/body/commit .gitattributes"]);
  expect(await rejected("apply")).toEqual(["CONFLICT", "/body/how .env"]);
  await work("git checkout -q origin/main .gitattributes; git commit -qm Attributes");
  await sh(folder, "echo mine > b");
  expect(await rejected("merge")).toEqual(["CONFLICT", "/body/how .env", "/body/how b"]);
  await commitFiles(folder, { a: LINES.replace("9", "nine") });
  expect(await rejected("merge")).toEqual(["CONFLICT", "/body/commit b"]);

  await work("git rm -q .env; git checkout -q origin/main b; git commit -qm Less");
  await sh(folder, "git checkout -q --detach");
  expect(await rejected("merge")).toEqual(["INVALID_STATE"]);
  await sh(folder, "git checkout -q main");
  const { commit } = await deliver("merge");
  expect(existsSync(mark)).toBe(false);
  expect(await sh(folder, "git status --porcelain; git rev-parse main; cat .env; sed -n '1p;9p' a")).toBe(`${commit}\nsecret\none\r\nnine`);
});

test("apply adds to uncommitted files, can be repeated, and neither overwrites nor follows anything", async () => {
  const folder = await createRepository({ a: LINES, gone: "", "d/x": "", ".gitignore": "ignored\n" });
  await sh(folder, "sed -i s/5/five/ a; git add a; mkdir ../outside");
  const { deliver, rejected, work } = await startDeliveries(folder, { includeUncommitted: true });
  await work("sed -i s/1/one/ a; rm -r gone d; echo file > d; mkdir out; echo x > out/x; echo new > new; chmod +x new");
  await sh(folder, "sed -i s/9/nine/ a; ln -s ../outside out; echo mine > new; touch d/ignored");
  expect(await rejected("apply")).toEqual(["CONFLICT", "/body/how d/ignored", "/body/how new", "/body/how out"]);

  await sh(folder, "rm out new d/ignored");
  const before = await fingerprint(join(folder, ".git"));
  expect(await deliver("apply")).toEqual({ how: "apply" });
  expect(await sh(folder, "test -x new; ls; cat d; xargs < a")).toBe("a\nd\nnew\nout\nfile\none 2 3 4 five 6 7 8 nine");
  await work("sed -i s/one/first/ a; rm -r out; echo newer > new");
  expect(await deliver("apply")).toEqual({ how: "apply" });
  expect(await sh(folder, "ls; cat new; xargs < a")).toBe("a\nd\nnew\nnewer\nfirst 2 3 4 five 6 7 8 nine");
  expect(await fingerprint(join(folder, ".git"))).toEqual(before);
});

test("apply leaves out the commits that the agent has merged from the folder, also after it has dropped them", async () => {
  const folder = await createRepository({ a: LINES, b: LINES });
  await sh(folder, "sed -i s/5/draft/ b");
  const { changes, deliver, rejected, work } = await startDeliveries(folder, { includeUncommitted: true });
  await changes();
  await sh(folder, "sed -i s/draft/five/ b; sed -i s/9/nine/ a; echo up > up; echo kept > kept; git add .; git commit -qm Up");
  await work(`git checkout -q b; git pull -q --ff-only ${folder} main; sed -i s/1/one/ a b`);
  await sh(folder, "sed -i s/nine/last/ a; git rm -q up; git commit -qam Later");
  expect(await deliver("apply")).toEqual({ how: "apply" });
  expect(await sh(folder, "ls | xargs; xargs < a; xargs < b")).toBe("a b kept\none 2 3 4 5 6 7 8 last\none 2 3 4 five 6 7 8 9");

  await work("git reset -q --hard HEAD~; sed -i s/9/other/ a");
  expect(await rejected("apply")).toEqual(["CONFLICT", "/body/commit a"]);
  await work("git checkout -q a; echo new > new");
  expect(await deliver("apply")).toEqual({ how: "apply" });
  expect(await sh(folder, "git status --porcelain")).toBe("?? new");
});

test("the first commit of an empty repository is reviewed and merged", async () => {
  const folder = await createRepository();
  await sh(folder, "rm -rf .git README.md; git init -qb main");
  const { gateway, call, changes, deliver, work } = await startDeliveries(folder);
  await work("echo 1 > a");
  const { to: tree, ...reviewed } = await changes();
  expect(reviewed).toMatchObject({ items: [{ path: "a" }], head: null });
  expect(reviewed.warning).toBeUndefined();
  await call("POST", "/commits", { message: "First", tree });
  expect(await changes()).toMatchObject({ items: [{ path: "a" }], commits: [{ subject: "First" }] });
  expect(await deliver("merge")).toMatchObject({ branch: "main" });
  expect(await sh(folder, "git status --porcelain; cat a")).toBe("1");
  const journal = async () => (await gateway.request("GET", "/api/v1/journal")).text();
  await expect.poll(journal).toMatch(/session\.delivered.*session\.committed/);
});

test.skipIf(spawnSync("git", ["lfs", "version"]).status !== 0)("files of LFS arrive with their content", async () => {
  const folder = await createRepository({ ".gitattributes": "*.bin filter=lfs -text\n" });
  await sh(folder, "git lfs install --local --skip-repo; echo old > a.bin; git add .; git commit -qm Large");
  const { call, changes, deliver, work } = await startDeliveries(folder);
  await work("echo new > a.bin");
  await call("POST", "/commits", { message: "New", tree: (await changes()).to });
  expect(await deliver("apply")).toEqual({ how: "apply" });
  expect(await sh(folder, "cat a.bin; git checkout -q a.bin")).toBe("new");
  await deliver("merge");
  expect(await sh(folder, "git status --porcelain; cat a.bin; git show HEAD:a.bin")).toMatch(/^new\nversion https/);
});
