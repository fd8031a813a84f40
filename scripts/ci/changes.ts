import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { ROOT } from "../build/bundles.ts";
import { isCounted } from "../size/sizes.ts";
import { NUMBER_FILE } from "../test/shards.ts";

/** An older number means that submissions have repeated one shard. */
const MAX_COMMITS = 300;

/** Runs git in a checkout, and returns its output. */
export function git(args: readonly string[], root = ROOT): string {
  return execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 2 ** 30, stdio: ["ignore", "pipe", "pipe"] }).trimEnd();
}

/**
 * Returns the commit on which a submission began: the last one before `.ci/number` was raised.
 *
 * @throws Error if the clone lacks that commit, or if it is too old
 */
export function baseOfSubmission(root = ROOT): string {
  if (git(["status", "--porcelain", "--", NUMBER_FILE], root) !== "") return git(["rev-parse", "HEAD"], root);
  const [base = ""] = git(["log", "-1", "--format=%P", "--", NUMBER_FILE], root).split(" ");
  if (base === "") throw new Error(`This clone lacks the commit before the last change of ${NUMBER_FILE}. Run: git fetch --unshallow`);
  const commits = Number(git(["rev-list", "--count", `${base}..HEAD`], root));
  if (commits > MAX_COMMITS) throw new Error(`${NUMBER_FILE} is ${commits} commits old, and the limit is ${MAX_COMMITS}. Raise it by one.`);
  return base;
}

/** Returns the paths that differ from a commit, committed or not. A file that was only moved has not changed. */
export function changesSince(base: string, root = ROOT): string[] {
  const changed = git(["diff", "-z", "--name-only", "--find-renames=100%", "--diff-filter=r", "--end-of-options", base, "--"], root);
  const added = git(["ls-files", "-z", "--others", "--exclude-standard"], root);
  return `${changed}${added}`.split("\0").filter(Boolean);
}

/** Returns a hash of the commit, the uncommitted changes, and the code that git does not track yet. */
export function hashOfCheckout(root = ROOT): string {
  const added = git(["ls-files", "-z", "--others", "--exclude-standard"], root).split("\0").filter(isCounted);
  const outputs = [
    ["rev-parse", "HEAD"],
    ["diff", "HEAD"],
    ["hash-object", "--", ...added],
  ].map((args) => git(args, root));
  return hash("sha1", [...outputs, ...added].join("\0"));
}
