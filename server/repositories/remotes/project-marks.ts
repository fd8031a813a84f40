import { stat } from "node:fs/promises";
import { join } from "node:path";
import { OBJECT_ID } from "../../sessions/git/checkpoint.ts";
import { Git } from "../../sessions/git/git.ts";
import { folderGit } from "../folders/folder-git.ts";

/*
 * A project is recognized by its history. Its name, its files and its remotes change, and a new clone has another git directory. The first
 * commits stay, and git keeps them for weeks after they were amended or rebased.
 */

const MAX_MARKS = 50;

/** The project at a location, compared with the one that was there. */
export interface Sighting {
  readonly isSame: boolean;
  /** See `Project`. */
  readonly marks: readonly string[];
  /** Set for a folder that has a remote and no commit, as it has while git clones it. */
  readonly isFilling?: boolean;
}

/** Compares the project in a folder with known marks. @param known undefined accepts any project @throws GitError */
export async function sightFolder(folder: string, known: readonly string[] | undefined): Promise<Sighting> {
  const git = folderGit(folder);
  const { ino, birthtimeMs } = await stat(join(folder, ".git")).catch(() => stat(folder));
  const directory = `${ino}@${birthtimeMs}`;
  const commits = known?.filter((mark) => OBJECT_ID.test(mark)) ?? [];
  const present = commits.length === 0 ? [] : await existing(git, commits);
  const isSame = known === undefined || present.length > 0 || known.includes(directory);
  const fresh = await firstCommits(git, ["HEAD", "--branches", ...present.map((commit) => `^${commit}`)]);
  if (fresh.length + present.length === 0) {
    return { isSame, marks: [directory], isFilling: (await Git.outside(folder).text(["remote"])) !== "" };
  }
  if (fresh.length === 0 && present.length === commits.length) return { isSame, marks: commits };
  // The next search for first commits ends at the current one.
  const current = await existing(git, ["HEAD"]);
  return { isSame, marks: [...new Set([...fresh, ...present, ...current])].slice(0, MAX_MARKS) };
}

/** Returns the marks of the branches that a mirror has now. Its other objects may be those of an earlier project. @throws GitError */
export function marksOfMirror(mirror: string): Promise<string[]> {
  return firstCommits(Git.outside(mirror), ["--branches"]);
}

/** Returns the oldest commits with which some branches begin. */
async function firstCommits(git: Git, revisions: readonly string[]): Promise<string[]> {
  const options = ["--ignore-missing", "--first-parent", "--max-parents=0", "--reverse"];
  return commitsIn(await git.text(["rev-list", ...options, ...revisions, "--"])).slice(0, MAX_MARKS);
}

/** Returns the commits that a repository has of some revisions. */
async function existing(git: Git, revisions: readonly string[]): Promise<string[]> {
  return commitsIn(await git.text(["rev-list", "--no-walk=unsorted", "--ignore-missing", ...revisions, "--"]));
}

function commitsIn(output: string): string[] {
  return output.split("\n").filter(Boolean);
}
