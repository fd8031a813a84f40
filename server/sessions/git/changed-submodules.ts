import { join, posix } from "node:path";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside, resolveInside } from "../../files/workspace/workspace-path.ts";
import type { Git } from "./git.ts";
import { fields, toText } from "./work-tree.ts";

const MAX_GIT_FILE_BYTES = 8192;
/** Maximum depth of submodules within submodules that are examined. */
const MAX_SUBMODULE_DEPTH = 5;

/**
 * Returns the submodules whose index or files differ from their commit. Unlike `git status`, it does not use their configuration, which can
 * name programs.
 *
 * @param git that of `openWorkTree`, with an index that has the present commits of the submodules
 */
export function changedSubmodules(git: Git, workspace: string, signal: AbortSignal): Promise<string[]> {
  const changedIn = async (outer: Git, folder: string, depth: number): Promise<string[]> => {
    if (depth === MAX_SUBMODULE_DEPTH || (await statWorkspaceEntry(workspace, posix.join(folder, ".gitmodules"))) === null) return [];
    const changed: string[] = [];
    for (const entry of fields(await outer.bytes(["-C", join(workspace, folder), "ls-files", "-z", "--stage"], { signal }))) {
      const [, commit, name] = /^160000 ([0-9a-f]{40}) 0\t(.+)$/s.exec(entry) ?? [];
      if (commit === undefined || name === undefined) continue;
      const path = posix.join(folder, toText(name));
      const gitFolder = await submoduleGitFolder(workspace, path).catch(nullIfOutside);
      if (gitFolder === null) continue;
      const root = join(workspace, path);
      const inner = git.with({
        GIT_WORK_TREE: root,
        GIT_INDEX_FILE: join(gitFolder, "index"),
        GIT_OBJECT_DIRECTORY: join(gitFolder, "objects"),
      });
      const others = ["--others", "--exclude-standard", "--directory", "--no-empty-directory"];
      const files = await inner.run(["-C", root, "ls-files", "-z", "--modified", ...others], { signal });
      const staged = await inner.run(["-C", root, "diff-index", "--cached", "--quiet", commit, "--"], { signal });
      // A submodule that git cannot read counts as changed.
      const differs = files.output.length > 0 || files.exitCode !== 0 || staged.exitCode !== 0;
      if (differs || (await changedIn(inner, path, depth + 1)).length > 0) changed.push(path);
    }
    return changed;
  };
  return changedIn(git, "", 0);
}

/** Returns the absolute path of the git directory of a submodule; null if it is not checked out. */
async function submoduleGitFolder(workspace: string, path: string): Promise<string | null> {
  const named = /^gitdir: (.+)/.exec(String(await readInside(workspace, `${path}/.git`, MAX_GIT_FILE_BYTES)))?.[1];
  const folder = posix.relative(workspace, posix.resolve(workspace, path, named ?? ".git"));
  return folder.split("/")[0] === ".." ? null : resolveInside(workspace, folder);
}
