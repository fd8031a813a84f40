import { lstat, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { SUBMODULE, type TreeChange } from "../../sessions/changes/tree-diff.ts";
import { GitError } from "../../sessions/git/git.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { FolderFiles } from "./folder-files.ts";
import { filesConflict } from "./staging.ts";
import { sh } from "./testing/test-review.ts";
import { FolderBackup, type FolderWrite, writeFolder } from "./write-folder.ts";

const FILE = "100644";

function change(path: string, before: string | null, after: string | null): TreeChange {
  const fileOf = (mode: string | null) => (mode === null ? null : { mode, id: "1" });
  return { path, bytes: Buffer.from(path), before: fileOf(before), after: fileOf(after) };
}

async function folderAfter(script: string): Promise<string> {
  const folder = await temporaryFolder();
  await sh(folder, script);
  return folder;
}

test("files, links and repositories that a change does not replace are in its way", async () => {
  const files = new FolderFiles(await folderAfter("mkdir -p d/e d/r/.git empty repo/.git; touch ü d/x d/e/y repo/x; ln -s d link"));
  const cases: [TreeChange[], string[]][] = [
    [[change("new/deep/x", null, FILE), change("empty", null, FILE), change("ü", FILE, FILE)], []],
    [[change("ü", null, FILE)], ["ü"]],
    [[change("ü/x", null, FILE)], ["ü"]],
    [[change("ü", FILE, null), change("ü/x", null, FILE)], []],
    [[change("link/x", FILE, FILE)], ["link"]],
    [
      [change("d", null, FILE), change("d/x", FILE, null)],
      ["d/e/y", "d/r"],
    ],
    [[change("d", FILE, null)], []],
    [[change("repo/x", FILE, FILE)], ["repo"]],
    [[change("repo", SUBMODULE, FILE)], ["repo"]],
    [[change("repo", SUBMODULE, null), change("d", null, SUBMODULE)], []],
    [[change("ü", null, SUBMODULE)], ["ü"]],
    [[change("repo/inner", null, SUBMODULE)], ["repo"]],
  ];
  for (const [index, [changes, expected]] of cases.entries()) expect((await files.obstacles(changes)).sort(), `${index}`).toEqual(expected);
  const present = await Promise.all(["ü", "link", "d/e/y", "d", "link/x", "repo/x"].map((path) => files.hasFile(Buffer.from(path))));
  expect(present).toEqual([true, true, true, false, false, false]);
});

test("a backup restores content, modes and times, leaves unchanged files alone, and names what it cannot restore", async () => {
  const folder = await folderAfter("mkdir d; echo 1 > d/a; echo 2 > b; touch same ü; chmod 750 d b; touch -t 200101010000 b; ln -s b link");
  const facts = async () => {
    const [file, inner, same] = await Promise.all(["b", "d", "same"].map((path) => lstat(join(folder, path))));
    return [file?.mode, file?.mtimeMs, inner?.mode, same?.ctimeMs];
  };
  const before = await facts();
  const paths = ["d/a", "b", "same", "link", "ü", "new/deep/x"].map((path) => Buffer.from(path));
  const backup = await FolderBackup.take(folder, paths, await temporaryFolder());
  await sh(folder, "rm -r d link ü; echo changed > b; mkdir -p ü new/deep; touch ü/own link new/deep/x");
  expect(await backup.restore()).toEqual(["ü"]);
  expect(await facts()).toEqual(before);
  expect(await sh(folder, "test -L link; test ! -e new; cat d/a link; ls ü")).toBe("1\n2\nown");
});

test("a write that fails is undone, unless git has not begun, so that the files have the user's own changes", async () => {
  const folder = await temporaryFolder();
  const attempt = async (write: FolderWrite["write"]) => {
    await writeFile(join(folder, "a"), "before");
    const revert = vi.fn(async () => undefined);
    const given: FolderWrite = {
      changes: [change("a", FILE, FILE)],
      write: (signal) => sh(folder, "printf after > new; mv new a").then(() => write(signal)),
      revert,
    };
    const error = await writeFolder({ folder, scratch: await temporaryFolder() } as never, given).catch(String);
    return [error, await readFile(join(folder, "a"), "utf8").catch(() => null), revert.mock.calls.length];
  };
  const failure = (reason: string) => `GitError: The files cannot be written. Nothing was changed. ${reason}`;
  for (const reason of [
    "would be overwritten",
    "would be removed",
    "would lose",
    "not uptodate",
    "index.lock",
    "Not possible to fast-forward",
  ]) {
    const lines = ["Updating", `${reason === "index.lock" ? "fatal" : "error"}: a ${reason}`];
    expect(await attempt(async () => ({ exitCode: 1, lines }))).toEqual([failure(`a ${reason}`), "after", 0]);
  }
  expect(await attempt(() => Promise.reject(new GitError("Killed.")))).toEqual([failure("Killed."), "before", 1]);
  vi.spyOn(AbortSignal, "timeout").mockReturnValueOnce(AbortSignal.abort());
  expect(await attempt(({ reason }) => Promise.reject(reason))).toEqual([failure("It took longer than 5 minutes."), "before", 1]);
  const blocked = await attempt(() => sh(folder, "rm a; mkdir -p a/own").then(() => ({ exitCode: 1, lines: [] })));
  expect(blocked).toEqual([expect.stringMatching(/^GatewayError: .*some could not be restored/), null, 1]);
});

test("a conflict counts each file once, and names the first hundred", () => {
  expect(filesConflict("/how", ["a", "a"], "Cause", "Advice.").message).toBe("Cause (1 file). Nothing was changed. Advice.");
  const paths = Array.from({ length: 101 }, (_, index) => `${100 + index}`);
  const { message, data } = filesConflict("/commit", [...paths, "100"].reverse(), "Cause", "Advice.");
  expect(message).toContain("(101 files)");
  expect(data.details).toEqual(paths.slice(0, 100).map((path) => ({ path: "/commit", message: path })));
});
