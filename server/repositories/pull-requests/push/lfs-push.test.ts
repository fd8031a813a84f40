import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { writeWorkspaceFile } from "../../../files/workspace/workspace.ts";
import { Git } from "../../../sessions/git/git.ts";
import { commitFiles, createRepository, git } from "../../../test/fixtures/git-repository.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { pushLfsContent } from "./lfs-push.ts";

const URL_OF_SHOP = "https://git.invalid/acme/shop.git";
const hashOf = (text: string) => createHash("sha256").update(text).digest("hex");
const pointer = (text: string) => `version https://git-lfs.github.com/spec/v1\noid sha256:${hashOf(text)}\nsize ${text.length}\n`;

/** Returns the parts of a push from a folder. A function stands for the git that would reach the server. */
function pushFrom(folder: string, commit: string, main: string, answer: (args: string[], scratch: string) => Promise<object>) {
  const access = { url: URL_OF_SHOP, gitIn: (scratch: string) => ({ run: (args: string[]) => answer(args, scratch) }) };
  const push = {
    ...{ store: { path: join(folder, ".git"), git: Git.outside(folder) }, mirror: join(folder, "../mirror"), commit, branch: "own" },
    branches: new Map(Object.entries({ unknown: "1".repeat(40), main })),
    ...{ folders: [join(folder, "web"), folder], scratch: join(folder, "../scratch"), signal: new AbortController().signal },
  };
  return [stub(access), stub(push)] as [never, never];
}

test("Git LFS gets the content of the pointers that a push adds, and its failure names neither proxy nor path", async () => {
  const folder = await createRepository({ "web/.gitattributes": "*.bin filter=lfs\n", "web/old.bin": pointer("old") });
  const [main, commit] = [await git(folder, "rev-parse", "HEAD"), await commitFiles(folder, { "web/new.bin": pointer("new") })];
  for (const text of ["old", "new"]) {
    const hash = hashOf(text);
    await writeWorkspaceFile(folder, `.git/lfs/objects/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}`, text);
  }
  const seen: unknown[] = [];
  let lines = ["hint: Retry.", "No room at http://127.0.0.1/git/key"];
  const answer = async (args: string[], scratch: string) => {
    seen.push(args.slice(-4).join(" "), await sh(scratch, "cat lfs/objects/*/*/*; echo; git config remote.origin.url; git show-ref"));
    return { exitCode: 2, output: Buffer.from("Uploading LFS objects: 0%\rFailed.\nFailed.\n"), lines };
  };
  await pushLfsContent(...pushFrom(folder, commit, commit, answer));
  await expect(pushLfsContent(...pushFrom(folder, commit, main, answer))).rejects.toMatchObject({
    message: "The files in Git LFS cannot be pushed: Failed. No room at the server",
  });
  expect(seen).toEqual(["lfs push origin own", `new\n${URL_OF_SHOP}\n${commit} refs/heads/own\n${main} refs/remotes/origin/main`]);
  expect(existsSync(join(folder, "../scratch"))).toBe(false);
  lines = ["git: 'lfs' is not a git command."];
  await expect(pushLfsContent(...pushFrom(folder, commit, main, answer))).rejects.toThrow("install git-lfs");
  const elsewhere = await commitFiles(folder, { ".lfsconfig": "[lfs]\npushurl = https://other.invalid\n" });
  await expect(pushLfsContent(...pushFrom(folder, elsewhere, main, answer))).rejects.toThrow("names a server of its own");
});
