import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { GatewayError } from "../../../core/request/gateway-error.ts";
import { commitFiles, createRepository } from "../../../test/fixtures/git-repository.ts";
import { fingerprint } from "../clones/testing/test-clones.ts";
import { deliverApply } from "./deliver-apply.ts";
import { deliverMerge } from "./deliver-merge.ts";
import { withStaging } from "./staging.ts";
import { sh } from "./testing/test-review.ts";

const LINES = "1\n2\n3\n4\n5\n6\n7\n8\n9\n";
/** Prints a commit of the working files, which stands for a checkpoint. */
const SNAPSHOT = "export GIT_INDEX_FILE=.git/snapshot; git read-tree HEAD; git add -A; git commit-tree -p HEAD -m Files $(git write-tree)";

/** Delivers from a plain clone, without a gateway. @param uncommitted script that gives the clone its first changes */
async function startWork(folder: string, uncommitted = "true") {
  const [workspace, scratch] = [join(folder, "../workspace"), join(folder, "../scratch")];
  const bases = [await sh(folder, `git clone -q . ../workspace; cd ../workspace; ${uncommitted}; ${SNAPSHOT}`)];
  const options = { folder, workspace, scratch, store: join(workspace, ".git"), author: { name: "Ada", email: "ada@example.com" } };
  const work = (script: string) => sh(workspace, script);
  /** Returns the commit that the folder has got. */
  const deliver = (how: "merge" | "apply") =>
    withStaging(options, async (staging) => {
      if (how === "merge") return (await deliverMerge(staging, "work", await work("git rev-parse HEAD"))).commit;
      const target = await work(SNAPSHOT);
      await deliverApply(staging, { bases, target });
      bases.unshift(target);
      return target;
    });
  /** Returns the files that a delivery is rejected for, after checking that it has changed nothing. */
  const rejected = async (how: "merge" | "apply") => {
    const before = await fingerprint(folder);
    const { code, data } = (await deliver(how).catch((error: unknown) => error)) as GatewayError;
    expect(await fingerprint(folder)).toEqual(before);
    return [code, ...(data.details ?? []).map(({ path, message }) => `${path} ${message}`)];
  };
  return { work, deliver, rejected };
}

test("a merge loses nothing of the folder, and runs no program that the session has chosen", async () => {
  const folder = await createRepository({ a: LINES, b: "1\n", ".gitignore": ".env\n", ".gitattributes": "a merge=own diff=own\n" });
  const mark = join(folder, "../ran");
  await sh(
    folder,
    `echo secret > .env; git config core.hooksPath hooks; git config core.autocrlf true; git config branch.main.mergeOptions --squash
    for key in filter.own.smudge filter.own.clean merge.own.driver diff.own.textconv; do git config $key 'touch ${mark}; cat'; done
    git config filter.other.clean 'sh "./tools/strip.sh" %f'`,
  );
  const { deliver, rejected, work } = await startWork(folder);
  await work(`sed -i s/1/one/ a; echo 2 > b; echo agent > .env; mkdir hooks tools; touch tools/strip.sh; echo 'b filter=own' >> .gitattributes
    for name in post-merge reference-transaction post-index-change; do printf '#!/bin/sh\\ntouch ${mark}\\n' > hooks/$name; done
    chmod +x hooks/*; git add -f .; git commit -qm Work`);
  expect(await rejected("merge")).toEqual(["CONFLICT", "/commit .gitattributes", "/commit tools/strip.sh"]);
  expect(await rejected("apply")).toEqual(["CONFLICT", "/how .env"]);
  await work("git checkout -q origin/main .gitattributes; git rm -qr tools; git commit -qm Attributes");
  await sh(folder, "echo mine > b");
  expect(await rejected("merge")).toEqual(["CONFLICT", "/how .env", "/how b"]);
  await commitFiles(folder, { a: LINES.replace("9", "nine") });
  expect(await rejected("merge")).toEqual(["CONFLICT", "/commit b"]);

  await work("git rm -q .env; git checkout -q origin/main b; git commit -qm Less");
  await sh(folder, "git checkout -q --detach");
  expect(await rejected("merge")).toEqual(["INVALID_STATE"]);
  await sh(folder, "git checkout -q main");
  const commit = await deliver("merge");
  expect(existsSync(mark)).toBe(false);
  expect(await sh(folder, "git status --porcelain; git rev-parse main; cat .env; sed -n '1p;9p' a")).toBe(`${commit}\nsecret\none\r\nnine`);
});

test("apply leaves out the commits that the agent has merged from the folder, also after it has dropped them", async () => {
  const folder = await createRepository({ a: LINES, b: LINES });
  await sh(folder, "sed -i s/5/draft/ b");
  const { deliver, rejected, work } = await startWork(folder, "sed -i s/5/draft/ b");
  await sh(folder, "sed -i s/draft/five/ b; sed -i s/9/nine/ a; echo up > up; echo kept > kept; git add .; git commit -qm Up");
  await work(`git checkout -q b; git pull -q --ff-only ${folder} main; sed -i s/1/one/ a b`);
  await sh(folder, "sed -i s/nine/last/ a; git rm -q up; git commit -qam Later");
  await deliver("apply");
  expect(await sh(folder, "ls | xargs; xargs < a; xargs < b")).toBe("a b kept\none 2 3 4 5 6 7 8 last\none 2 3 4 five 6 7 8 9");

  await work("git reset -q --hard HEAD~; sed -i s/9/other/ a");
  expect(await rejected("apply")).toEqual(["CONFLICT", "/commit a"]);
  await work("git checkout -q a; echo new > new");
  await deliver("apply");
  expect(await sh(folder, "git status --porcelain")).toBe("?? new");
});

test("the folder is as before if a filter fails halfway, or the branch is locked", async () => {
  const folder = await createRepository({ a: LINES, "d/x": "x", file: "", "gone/x": "", z: "", ".gitattributes": "z filter=own\n" });
  await sh(
    folder,
    `ln -s a link; git add link; git commit -qm Link; mkdir ../outside; echo outside > ../outside/x; chmod 700 gone; chmod 600 a
    git config filter.own.clean cat; git config filter.own.smudge false; git config filter.own.required true`,
  );
  const { deliver, work } = await startWork(folder);
  await work(`sed -i s/1/one/ a; rm -r d file gone link; ln -s ../outside d; mkdir -p file new/deep; touch file/x new/deep/x link
    echo 2 > z; git add -A; git commit -qm Work`);
  const state = () =>
    sh(folder, "ls -ld a gone | cut -c-10; find . ../outside -name .git -prune -o -print | sort; cat a d/x; git status -sb");
  const expectRestored = async (how: "merge" | "apply", reason: string) => {
    const before = await state();
    await expect(deliver(how)).rejects.toThrow(new RegExp(`Nothing was changed.*${reason}`));
    expect(await state()).toBe(before);
  };
  await expectRestored("merge", "smudge filter own failed");
  await sh(folder, "echo uncommitted >> a");
  await expectRestored("apply", "smudge filter own failed");
  await sh(folder, "git checkout -q a; git config filter.own.smudge cat; touch .git/refs/heads/main.lock");
  await expectRestored("merge", "cannot lock ref");
});
