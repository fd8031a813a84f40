import { join } from "node:path";
import { copyToWorkspace, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { gitFailure } from "../../sessions/git/git.ts";
import { contentPath } from "../../sessions/git/lfs-content.ts";
import { resolvePaths } from "../../sessions/git/store-queries.ts";
import { LARGE_FILES_MARK } from "../../sessions/git/work-tree.ts";
import { nullIfGitFails } from "../failures.ts";
import { folderGit } from "../folders/folder-git.ts";
import { commonGitFolder } from "../folders/user-git.ts";
import { abbreviatedPaths, textOrNull } from "../git-commands.ts";
import { type CloneTarget, dissociate, gitIn, isProxied } from "./clone.ts";
import { addSections } from "./clone-config.ts";

/** Stays below the size of one argument that Linux accepts. */
const MAX_PATTERNS_LENGTH = 100_000;

/** Settings of Git LFS for the git of a clone. */
export const LFS_FILTER = {
  clean: "git-lfs clean -- %f",
  smudge: "git-lfs smudge -- %f",
  process: "git-lfs filter-process",
  required: "true",
};

/**
 * Sets up Git LFS in a clone that has a rule for it. Replaces the pointers by their content: from the user's folder, or from the server.
 *
 * @returns sentences about the files that stay pointers
 */
export async function addLargeFiles(place: CloneTarget): Promise<string[]> {
  const { root, folder, url, remote, upstream, signal } = place;
  const git = gitIn(place);
  const tracked = await git.records(["ls-files", "-z", "--", ":(attr:filter=lfs)"], { signal });
  if ((await textOrNull(git, ["lfs", "version"], signal)) === null) {
    return tracked.length === 0
      ? []
      : [`Git LFS is not installed on the gateway's machine, so these files are pointers: ${abbreviatedPaths(tracked)}.`];
  }
  // Git LFS 3.3 does not find objects that are borrowed by a relative path.
  await dissociate(place);
  // A missing object must not make the agent's checkouts fail.
  await addSections(root, { 'filter "lfs"': LFS_FILTER, lfs: { skipDownloadErrors: "true" } });
  await writeWorkspaceFile(root, LARGE_FILES_MARK, "");
  if (tracked.length === 0) return [];
  let reason = "The repository is not available.";
  if (folder !== null) {
    await copyContent(place, folder);
    reason = "The folder lacks their content: run git lfs pull there.";
    const newer = remote === undefined && upstream !== undefined ? await newerThanFolder(place, folder) : [];
    const name = newer.length > 0 ? upstream : remote;
    if (name !== undefined) reason = await download(place, await git.text(["ls-remote", "--get-url", "--", name], { signal }), name, newer);
  } else if (url !== null && (await isProxied(place, url))) reason = await download(place, url, "origin");
  await git.run(["lfs", "checkout"], { signal });
  const missing = (await pointersOf(place)).map(({ path }) => path);
  return missing.length === 0 ? [] : [`These files are pointers of Git LFS: ${abbreviatedPaths(missing)}. ${reason}`];
}

/** Returns the files without content that differ from those of the folder. The user has chosen not to download the others. */
async function newerThanFolder(place: CloneTarget, folder: string): Promise<string[]> {
  const paths: string[] = [];
  for (const { id, path } of await pointersOf(place))
    if ((await statWorkspaceEntry(place.root, contentPath(id))) === null) paths.push(path);
  if (paths.length === 0) return [];
  const [ours, theirs] = await Promise.all([resolvePaths(gitIn(place), "HEAD", paths), resolvePaths(folderGit(folder), "HEAD", paths)]);
  return paths.filter((_, index) => ours[index] !== theirs[index]);
}

/** Returns the reason that applies if files stay pointers. @param paths none for all files */
async function download(place: CloneTarget, url: string, remote: string, paths: readonly string[] = []): Promise<string> {
  // Commas separate the patterns.
  const patterns = paths.map((path) => path.replace(/[^\w/.-]+/g, "*")).join(",");
  const only = patterns === "" || patterns.length > MAX_PATTERNS_LENGTH ? [] : [`--include=${patterns}`];
  // Otherwise `.lfsconfig` could name any server.
  const endpoint = `lfs.url=${url.replace(/(\.git)?\/?$/, ".git")}/info/lfs`;
  const { lines } = await gitIn(place).run(["-c", endpoint, "-c", "lfs.transfer.maxRetries=1", "lfs", "fetch", ...only, remote], {
    signal: place.signal,
  });
  return gitFailure(
    "Their download has failed.",
    lines.slice(0, 1).map((line) => `error: ${line}`),
  );
}

async function copyContent(place: CloneTarget, folder: string): Promise<void> {
  // A bare repository has no `.git`.
  const objects = join((await commonGitFolder(folder).catch(nullIfGitFails)) ?? folder, "lfs", "objects");
  for (const { id } of await pointersOf(place)) {
    place.signal.throwIfAborted();
    const path = join(id.slice(0, 2), id.slice(2, 4), id);
    const facts = await statWorkspaceEntry(objects, path).catch(() => null);
    if (facts?.isFile()) await copyToWorkspace(place.root, join(".git/lfs/objects", path), join(objects, path));
  }
}

/** Returns the working files that are still pointers. */
async function pointersOf(place: CloneTarget): Promise<{ id: string; path: string }[]> {
  const listed = await gitIn(place).text(["lfs", "ls-files", "--long"], { signal: place.signal });
  return [...listed.matchAll(/^([0-9a-f]{64}) - (.*)$/gm)].map(([, id = "", path = ""]) => ({ id, path }));
}
