import { lstat, mkdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { whenNotHeld } from "../../../core/util/work-guard.ts";
import { moveToWorkspace, removeTreeInside } from "../../../files/workspace/workspace.ts";
import { GitError } from "../../../sessions/git/git.ts";
import { folderGit } from "../origins/folder-git.ts";
import { ALTERNATES, borrowObjects, borrows, type Refs, writeRefs } from "./clone-config.ts";
import { type ClonePlace, gitIn } from "./clone-place.ts";
import { copyObjects, textOrNull } from "./git-data.ts";
import type { readUncommitted } from "./uncommitted.ts";

export interface CloneStart {
  readonly mirror: string;
  readonly refs: Refs;
  /** Branch or tag to begin from. */
  readonly ref: string;
  /** Branch to create; null to check out `ref` itself. */
  readonly branch: string | null;
  readonly uncommitted: Awaited<ReturnType<typeof readUncommitted>>;
}

/**
 * Creates what `git clone --shared` would, for which git needs only the objects of the mirror. Nothing of the repository runs.
 *
 * @param place its folder does not exist yet
 * @throws GitError
 */
export async function clone(place: ClonePlace, { mirror, refs, ref, branch, uncommitted }: CloneStart): Promise<void> {
  const [git, { root, folder, signal }] = [gitIn(place), place];
  const [ofBranch, ofTag] = [refs.get(`refs/heads/${ref}`), refs.get(`refs/tags/${ref}`)];
  const start = uncommitted === null ? (ofBranch ?? ofTag ?? null) : uncommitted.head;
  // A repository without commits has no branch yet.
  if (start === null && uncommitted === null && refs.size > 0) throw new GitError(`The repository has no branch or tag ${ref}.`);
  const checkedOut = branch ?? (ofBranch === undefined && ofTag !== undefined ? null : ref);
  await mkdir(root);
  await git.bytes(["init", "--quiet", "--template=", `--initial-branch=${checkedOut ?? "main"}`], { signal });
  await borrowObjects(root, mirror);
  await writeRefs(root, mirror, refs, ref);
  if (uncommitted !== null) {
    // The user may have amended the commit before it was mirrored.
    if (start !== null && folder !== null && (await textOrNull(git, ["cat-file", "-e", start], signal)) === null) {
      const mirrored = [...refs.values()].map((hash) => `^${hash}\n`).join("");
      await copyObjects(folderGit(folder), git, ["--ignore-missing", "--stdin", start], signal, mirrored);
    }
    await git.bytes(["index-pack", "--stdin"], { input: uncommitted.pack(), signal });
  }
  if (start !== null)
    await git.bytes(["update-ref", ...(checkedOut === null ? ["--no-deref"] : []), "HEAD", `${start}^{commit}`], { signal });
  const files = uncommitted?.tree ?? start;
  if (files !== null) await git.bytes(["read-tree", "--reset", "-u", files], { signal });
  if (uncommitted !== null) await git.bytes(["read-tree", "--reset", uncommitted.index], { signal });
}

/** Copies the borrowed objects into a clone, so that it no longer needs the mirror. */
export async function dissociate(place: ClonePlace): Promise<void> {
  if (!(await borrows(place.root))) return;
  await gitIn(place).bytes(["repack", "-a", "-d", "--quiet"], { signal: place.signal });
  await removeTreeInside(place.root, ALTERNATES);
}

/** Moves a complete clone to the workspace at once, so that a gateway that is killed leaves no part of it there. */
export async function moveClone(root: string, workspace: string): Promise<void> {
  for (const path of [root, join(root, ".git")]) {
    if (!(await lstat(path)).isDirectory()) throw new GitError("The clone of the repository is incomplete.");
  }
  await whenNotHeld();
  try {
    await rename(root, workspace);
  } catch (error) {
    if (!["ENOTEMPTY", "EEXIST"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    // A fork without a checkpoint has its files already. Against the clone, they are changes that are not committed.
    await moveToWorkspace(workspace, ".git", join(root, ".git"));
  }
}
