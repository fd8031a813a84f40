import { folderGit } from "./folder-git.ts";

/** A working tree of a repository. */
export interface Worktree {
  readonly location: string;
  /** Empty for a detached HEAD. */
  readonly branch: string;
}

/** Lists all working trees of the repository in a folder. @throws GitError */
export async function listWorktrees(folder: string): Promise<Worktree[]> {
  const listed = await folderGit(folder).text(["worktree", "list", "--porcelain", "-z"]);
  const entries = listed.matchAll(/(?:^|\0)worktree ([^\0]+)\0HEAD \w+(?:\0branch refs\/heads\/([^\0]+))?/g);
  return Array.from(entries, ([, location = "", branch = ""]) => ({ location, branch }));
}
