import { expect, test } from "vitest";
import type { BranchUpdateReceipt } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { commitFiles, createRepository } from "../../test/fixtures/git-repository.ts";
import { sh, startReview } from "../deliveries/testing/test-review.ts";

const SUBMODULE = "git -c protocol.file.allow=always submodule -q";
const COMMIT = "git -c user.name=Ada -c user.email=ada@example.com commit -qam Work";

test("an update checks out moved, nested and new submodules without their settings, and an abort moves them back", async () => {
  const create = () => createRepository({ v: "1\n", ".gitignore": "built\n" });
  const [folder, lib, inner] = await Promise.all([create(), create(), create()]);
  await sh(lib, `${SUBMODULE} add ${inner} inner; ${COMMIT}`);
  await sh(folder, `${SUBMODULE} add ${lib} lib; ${SUBMODULE} update --init --recursive; ${COMMIT}`);
  const { call, work } = await startReview(folder);
  const update = (body: object = {}) => call<BranchUpdateReceipt>("POST", "/branch/updates", body);
  await work(`touch lib/built; echo ours > v; ${COMMIT}
    echo '* filter=own' > .git/own; git -C lib config core.attributesFile $PWD/.git/own; git -C lib config filter.own.smudge 'echo ran'`);
  await sh(folder, `for each in lib/inner lib .; do (cd $each; echo 2 > v; ${COMMIT}); done`);

  expect(await update()).toMatchObject({ outcome: "conflicts", prompt: expect.not.stringContaining("submodule") });
  expect(await work("cat lib/v lib/inner/v lib/built; git status -s")).toBe("2\n2\nM  lib\nUU v");
  await update({ action: "abort" });
  expect(await work("cat lib/v lib/inner/v; git status -s; git reset -q --hard HEAD~")).toBe("1\n1");

  await sh(folder, `${SUBMODULE} add ${inner} new; ${COMMIT}`);
  expect(await update()).toEqual({ outcome: "updated", head: expect.any(String), conflicts: [] });
  expect(await work("cat lib/v new/v; git status -s; git -C lib log --format=%s")).toBe("2\n1\nWork");

  await sh(folder, `${SUBMODULE} add ${inner} absent; ${COMMIT}; rm -r absent`);
  expect(await update()).toMatchObject({ outcome: "updated", prompt: expect.stringContaining("git submodule update") });
});

test("an update removes the checkout of a removed submodule unless it is edited, and an abort brings it back", async () => {
  const [folder, lib] = await Promise.all([createRepository({ v: "1\n" }), createRepository({ v: "1\n" })]);
  await sh(folder, `${SUBMODULE} add ${lib} lib; ${SUBMODULE} add ${lib} edited; ${COMMIT}`);
  const { call, work } = await startReview(folder);
  await work("git -C lib branch mine; echo ours > v; echo own > edited/v");
  await sh(folder, `git rm -q lib edited; echo theirs > v; ${COMMIT}`);
  expect(await call("POST", "/branch/updates", {})).toMatchObject({ conflicts: ["v"] });
  expect(await work("ls; cat edited/v")).toBe("edited\nv\nown");
  expect(await call("POST", "/branch/updates", { action: "abort" })).toMatchObject({ outcome: "aborted" });
  expect(await work("cat lib/v edited/v; git -C lib branch --list mine")).toBe("1\nown\n  mine");
});

test("the agent is told how to resolve a submodule that both sides have moved", async () => {
  const folder = await createRepository();
  await sh(folder, `${SUBMODULE} add ${await createRepository({ v: "1\n" })} lib; ${COMMIT}`);
  const { call, work } = await startReview(folder);
  await work(`(cd lib; echo ours > v; ${COMMIT}); ${COMMIT}`);
  await sh(folder, `(cd lib; echo theirs > v; ${COMMIT}); ${COMMIT}`);
  const prompt = expect.stringContaining("stage the submodule");
  expect(await call("POST", "/branch/updates", {})).toMatchObject({ conflicts: ["lib"], prompt });
  expect(await call("GET", "/branch")).toMatchObject({ operation: { conflicts: ["lib"], prompt } });
});

testWith("git-lfs")("an update writes the content of Git LFS, and names the command if the folder lacks it", async () => {
  const folder = await createRepository({ ".gitattributes": "*.bin filter=lfs -text\n" });
  await sh(folder, "git lfs install --local");
  await commitFiles(folder, { "a.bin": "old\n" });
  const { call, work } = await startReview(folder);
  await commitFiles(folder, { "a.bin": "new\n", "b.bin": "added\n" });
  expect(await call("POST", "/branch/updates", {})).toEqual({ outcome: "updated", head: expect.any(String), conflicts: [] });
  expect(await work("cat *.bin; git status -s")).toBe("new\nadded");
  await commitFiles(folder, { "c.bin": "absent\n" });
  await sh(folder, "rm -r .git/lfs/objects");
  expect(await call("POST", "/branch/updates", {})).toMatchObject({ outcome: "updated", prompt: expect.stringContaining("git lfs pull") });
});
