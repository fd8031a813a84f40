import { lstat, mkdir, rename } from "node:fs/promises";
import { join } from "node:path";
import type { Sandbox } from "../../agents/process/sandbox.ts";
import { whenNotHeld } from "../../core/util/work-guard.ts";
import { moveToWorkspace, removeTreeInside, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { ALTERNATES } from "../../sessions/git/checkpoint-store.ts";
import type { Drivers } from "../../sessions/git/drivers.ts";
import { Git, GitError, NO_HOOKS, OUTSIDE } from "../../sessions/git/git.ts";
import { joined } from "../../sessions/git/work-tree.ts";
import type { Folder } from "../folders/consent.ts";
import { folderGit } from "../folders/folder-git.ts";
import { copyAs, textOrNull } from "../git-commands.ts";
import { refsOf } from "../remotes/mirror-git.ts";
import { addSections, borrowObjects, borrows, type CloneRemotes, CONVENTIONS, writeRefs } from "./clone-config.ts";
import type { readUncommitted } from "./uncommitted.ts";

/** In the form of `GIT_CONFIG_PARAMETERS`, because the variables of the proxy use `GIT_CONFIG_COUNT`. */
const CLONE_GIT_SETTINGS = [...NO_HOOKS, ["gc.auto", "0"], ["maintenance.auto", "false"]]
  .map(([key, value]) => `'${key}=${value}'`)
  .join(" ");
const GLOBAL_ATTRIBUTES = `${CONVENTIONS}/core.attributesFile`;

export interface CloneStart extends CloneRemotes {
  readonly mirror: string;
  /** Branch or tag to begin from. */
  readonly ref: string;
  /** Commit to begin from instead. */
  readonly commit?: string | undefined;
  /** Branch to create; null to check out `ref` itself. */
  readonly branch: string | null;
  readonly uncommitted: Awaited<ReturnType<typeof readUncommitted>>;
  /** The user's own attributes, which also decide how files are checked out. */
  readonly attributes: Pick<Drivers, "globalAttributes" | "localAttributes">;
}

/**
 * Creates what `git clone --shared` would, for which git needs only the objects of the mirror. Nothing of the repository runs.
 *
 * @param given its folder does not exist yet
 * @param isMounted whether the sandbox has the mirror. Otherwise git runs outside of it, and copies the objects
 * @throws GitError
 */
export async function cloneMirror(given: CloneTarget, from: CloneStart, isMounted: boolean): Promise<void> {
  const { mirror, ref, commit, branch, uncommitted } = from;
  const place = isMounted ? given : { ...given, sandbox: OUTSIDE };
  const [git, { root, folder, signal }] = [gitIn(place), place];
  const refs = await refsOf(mirror);
  const [ofBranch, ofTag] = [refs.get(`refs/heads/${ref}`), refs.get(`refs/tags/${ref}`)];
  const start = uncommitted === null ? (commit ?? ofBranch ?? ofTag ?? null) : uncommitted.head;
  // A repository without commits has no branch yet.
  if (start === null && uncommitted === null && refs.size > 0) throw new GitError(`The repository has no branch or tag ${ref}.`);
  const checkedOut = branch ?? (ofBranch === undefined && ofTag !== undefined ? null : ref);
  await mkdir(root);
  // Scripts that install hooks expect this folder.
  await mkdir(join(root, ".git/hooks"), { recursive: true });
  await git.bytes(["init", "--quiet", "--template=", `--initial-branch=${checkedOut ?? "main"}`], { signal });
  await borrowObjects(root, mirror);
  await writeRefs(root, mirror, refs, ref, from);
  if (uncommitted !== null) {
    // The user may have amended the commit before it was mirrored.
    if (start !== null && folder !== null && (await textOrNull(git, ["cat-file", "-e", start], signal)) === null) {
      await copyFromFolder(folder, place, ["--ignore-missing", start, ...(ofBranch === undefined ? [] : [`^${ofBranch}`])]);
    }
    await git.bytes(["index-pack", "--stdin"], { input: uncommitted.pack(), signal });
  }
  if (start !== null)
    await git.bytes(["update-ref", ...(checkedOut === null ? ["--no-deref"] : []), "HEAD", `${start}^{commit}`], { signal });
  const files = uncommitted?.tree ?? start;
  const { globalAttributes, localAttributes } = from.attributes;
  if (localAttributes !== "") await writeWorkspaceFile(root, ".git/info/attributes", localAttributes);
  if (globalAttributes !== "") await writeWorkspaceFile(root, GLOBAL_ATTRIBUTES, globalAttributes);
  // The clone of a folder gets this setting with its conventions.
  if (globalAttributes !== "" && folder === null) await addSections(root, { core: { attributesFile: GLOBAL_ATTRIBUTES } });
  if (files !== null) await git.bytes(["-c", `core.attributesFile=${GLOBAL_ATTRIBUTES}`, "read-tree", "--reset", "-u", files], { signal });
  if (uncommitted !== null) await git.bytes(["read-tree", "--reset", uncommitted.index], { signal });
  if (uncommitted?.intended?.length) {
    const args = ["--literal-pathspecs", "add", "--intent-to-add", "--force", "--pathspec-from-file=-", "--pathspec-file-nul"];
    await git.bytes(args, { input: joined(uncommitted.intended), signal });
  }
  if (!isMounted) await dissociate(place);
}

/** Copies the borrowed objects into a clone, so that it no longer needs the mirror. */
export async function dissociate(place: CloneTarget): Promise<void> {
  if (!(await borrows(place.root))) return;
  await gitIn(place).bytes(["repack", "-a", "-d", "--quiet"], { signal: place.signal });
  await removeTreeInside(place.root, ALTERNATES);
}

/**
 * Moves a complete clone to the workspace at once, so that a gateway that is killed leaves no part of it there.
 *
 * @returns false if the workspace has kept its own files, and has received only `.git`
 */
export async function moveClone(root: string, workspace: string): Promise<boolean> {
  for (const path of [root, join(root, ".git")]) {
    if (!(await lstat(path)).isDirectory()) throw new GitError("The clone of the repository is incomplete.");
  }
  await whenNotHeld();
  try {
    await rename(root, workspace);
    return true;
  } catch (error) {
    if (!["ENOTEMPTY", "EEXIST"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    // A fork without a checkpoint has its files already. Against the clone, they are changes that are not committed.
    await moveToWorkspace(workspace, ".git", join(root, ".git"));
    return false;
  }
}

/** A repository that is being cloned, in which no agent has worked yet. */
export interface CloneTarget {
  readonly sandbox: Pick<Sandbox, "start">;
  /** Absolute path of its working files. */
  readonly root: string;
  /** The user's folder that it comes from; null if it comes from a server. */
  readonly folder: string | null;
  /** URL of its server; null if it comes from a folder, or if the server is not available. */
  readonly url: string | null;
  /** Remote of the folder that the session began from. */
  readonly remote?: string | undefined;
  /** Remote of the folder from which to download the files of Git LFS that are newer than the folder. */
  readonly upstream?: string | undefined;
  /** The outermost folder, if it is that of the gateway's user, whose logins reach the servers of its submodules. */
  readonly ownFolder?: Folder | undefined;
  /** Variables by which git finds the proxy. */
  readonly environment: Readonly<Record<string, string>>;
  /** Port of the proxy; undefined if there is none. */
  readonly proxyPort: number | undefined;
  readonly signal: AbortSignal;
}

/** Returns git for a repository that is being cloned. It runs no hooks, and never finds a repository above it. */
export function gitIn({ sandbox, root, environment }: CloneTarget): Git {
  return new Git(sandbox, root, {
    ...environment,
    GIT_CONFIG_PARAMETERS: CLONE_GIT_SETTINGS,
    GIT_DIR: `${root}/.git`,
    GIT_WORK_TREE: root,
  });
}

/** Copies objects from a user's folder, to which the sandbox has no access. @param revisions arguments of `git rev-list` */
export async function copyFromFolder(folder: string, place: CloneTarget, revisions: readonly string[]): Promise<void> {
  await copyAs("pack", { from: folderGit(folder), to: gitIn(place), revisions, signal: place.signal });
}

/** Whether git reaches a URL through the proxy. The gateway follows no other URL that a repository names. */
export async function isProxied(place: CloneTarget, url: string): Promise<boolean> {
  const used = await gitIn(place).text(["ls-remote", "--get-url", "--", url], { signal: place.signal });
  const origin = `http://127.0.0.1:${place.proxyPort}/`;
  return place.proxyPort !== undefined && used.startsWith(origin);
}
