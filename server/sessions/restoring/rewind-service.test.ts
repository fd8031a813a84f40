import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { FIRST_COMMIT, GitWork, sh } from "./testing/git-work.ts";

test("ignored data stays when a turn has committed or moved it, and a folder that a turn has created and ignored goes", async () => {
  const session = await GitWork.begin();
  const before = session.state();
  const turn = await session.turn("echo out/ > .gitignore; mkdir out; echo x > out/x; git add -A; git commit -qm All");
  expect((await session.preview(turn)).deleted.paths).toEqual(["out/x"]);
  await session.rewind(turn);
  expect(session.state()).toEqual(before);

  const move = await session.turn("mv data moved; mv a renamed; git init -q vendor; echo v > vendor/v");
  const left = ["moved/results", "vendor/.git"];
  expect(await session.preview(move)).toMatchObject({ deleted: { paths: ["renamed", "vendor/v"] }, left: { paths: left } });
  expect(await session.rewind(move)).toMatchObject({ pathsLeft: left });
  expect(sh(session.workspace, "git status --porcelain; cat moved/results")).toBe("?? moved/\n?? vendor/\nresults\n");
});

test.each([
  ["with git", FIRST_COMMIT],
  ["without git", "true"],
])("a rewind %s restores and deletes files in read-only folders", async (_, script) => {
  const session = await GitWork.begin(`${script}; mkdir locked; echo old > locked/file; chmod 555 locked`);
  await session.rewind(await session.turn("echo new > locked/file; mkdir -p cache/module; echo x > cache/module/x; chmod -R a-w cache"));
  expect(sh(session.workspace, "cat locked/file; ls -ld locked | cut -c1-10; chmod -R u+w .")).toBe("old\ndr-xr-xr-x\n");
  expect(existsSync(join(session.workspace, "cache"))).toBe(false);
});

test("a rewind deletes the repository that a rewound turn has created", async () => {
  const session = await GitWork.begin("echo notes > notes");
  const first = await session.turn("echo more >> notes");
  await session.turn("git init -q; echo new > new; git add -A; git commit -qm First");
  expect(await session.preview(first)).toMatchObject({ deleted: { paths: [".git", "new"] }, commits: [{ subject: "First" }] });
  expect(await session.rewind(first)).not.toHaveProperty("checkpoint");
  expect(sh(session.workspace, "ls -A; cat notes")).toBe("notes\nnotes\n");
  expect(existsSync(join(await session.fork(), ".git"))).toBe(false);
});

test("files outside of a sparse checkout are not deleted by a turn, and a fork has no outdated version", async () => {
  const session = await GitWork.begin(`${FIRST_COMMIT}; git update-index --skip-worktree d/b; rm -r d`);
  expect((await session.turn("echo turn > a")).changed).toEqual(["a"]);
  sh(session.workspace, "echo by hand > a");
  expect(sh(await session.fork(), "cat a; git branch --show-current")).toBe("by hand\nmain\n");
});
