import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../build/bundles.ts";

/** The contents of `.ci/turn`, which selects the slow tests and the samples of a submission. */
export interface Turn {
  /** Counts the submissions. */
  readonly number: number;
  /** The commit on which the work of the submission began. */
  readonly base: string;
}

const FILE = ".ci/turn";
/** An older base means that submissions have repeated one slice. */
const MAX_COMMITS = 300;

/** Runs git in a checkout, and returns its output. */
export function git(args: readonly string[], root = ROOT): string {
  return execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 2 ** 30, stdio: ["ignore", "pipe", "pipe"] }).trimEnd();
}

/** @throws Error if the file is invalid */
export function readTurn(root = ROOT): Turn {
  const [, number, base] = /^(\d+)\s+([0-9a-f]{40})$/.exec(readFileSync(join(root, FILE), "utf8").trim()) ?? [];
  if (base === undefined) throw new Error(`${FILE} must contain a number and a commit hash. Restore it with git.`);
  return { number: Number(number), base };
}

/** Begins the next turn at `HEAD`. */
export function advanceTurn(root = ROOT): Turn {
  const turn = { number: readTurn(root).number + 1, base: git(["rev-parse", "HEAD"], root) };
  writeFileSync(join(root, FILE), `${turn.number} ${turn.base}\n`);
  return turn;
}

/**
 * Returns the paths that differ from the base of a turn, committed or not. A file that was only moved has not changed.
 *
 * @throws Error if the base is unknown or too old
 */
export function changesOf({ base }: Turn, root = ROOT): string[] {
  let commits: number;
  try {
    commits = Number(git(["rev-list", "--count", `${base}..HEAD`], root));
  } catch {
    throw new Error(`The base ${base} of ${FILE} is not in this clone. Fetch the whole history, or run: npm run test:turn`);
  }
  if (commits > MAX_COMMITS) {
    throw new Error(`The base of ${FILE} is ${commits} commits old, and the limit is ${MAX_COMMITS}. Run: npm run test:turn`);
  }
  const changed = git(["diff", "-z", "--name-only", "--find-renames=100%", "--diff-filter=r", base], root);
  const added = git(["ls-files", "-z", "--others", "--exclude-standard"], root);
  return `${changed}${added}`.split("\0").filter(Boolean);
}
