import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../build/bundles.ts";
import { CannotCompare, commitOf, lastRelease } from "../spec-diff/spec-version.ts";
import { isCounted, sizesOf, sizeTable } from "./sizes.ts";

/* `npm run size [-- GIT-REF]`: prints the size of the hand-written code, and its change since the last release or a commit. */

function git(args: readonly string[], input = ""): Buffer {
  return execFileSync("git", args, { cwd: ROOT, input, maxBuffer: 2 ** 30 });
}

function countedPaths(args: readonly string[]): string[] {
  return git(args).toString().split("\0").filter(isCounted);
}

/** Reads the working files, also those that are not committed yet. */
function* workingFiles(): Generator<[path: string, text: string]> {
  for (const path of new Set(countedPaths(["ls-files", "-z", "--cached", "--others", "--exclude-standard"]))) {
    if (existsSync(join(ROOT, path))) yield [path, readFileSync(join(ROOT, path), "utf8")];
  }
}

function* committedFiles(commit: string): Generator<[path: string, text: string]> {
  const paths = countedPaths(["ls-tree", "-z", "-r", "--name-only", commit]);
  const output = git(["cat-file", "--batch=%(objectsize)"], paths.map((path) => `${commit}:${path}\n`).join(""));
  let offset = 0;
  for (const path of paths) {
    const start = output.indexOf("\n", offset) + 1;
    const end = start + Number(output.toString("latin1", offset, start));
    yield [path, output.toString("utf8", start, end)];
    offset = end + 1;
  }
}

/** Returns the commit to compare with, and a sentence about it. */
async function baseOf(given: string | undefined): Promise<{ commit?: string; note: string }> {
  try {
    const ref = given ?? (await lastRelease(ROOT)).ref;
    if (ref === undefined) return { note: "There is no release to compare with." };
    const commit = await commitOf(ROOT, ref);
    return { commit, note: `Changes are since ${given ?? "the last release"} (${commit.slice(0, 9)}).` };
  } catch (error) {
    if (!(error instanceof CannotCompare)) throw error;
    return { note: `No changes are shown. ${error.message}` };
  }
}

const { commit, note } = await baseOf(process.argv[2]);
console.log(sizeTable(sizesOf(workingFiles()), commit === undefined ? undefined : sizesOf(committedFiles(commit))));
console.log(`\nHand-written code; characters are counted without white space. ${note}`);
