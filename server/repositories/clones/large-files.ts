import { join } from "node:path";
import { copyToWorkspace, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { gitFailure } from "../../sessions/git/git.ts";
import { LARGE_FILES_MARK } from "../../sessions/git/work-tree.ts";
import { nullIfGitFails } from "../failures.ts";
import { commonGitFolder } from "../folders/user-git.ts";
import { abbreviatedPaths, textOrNull } from "../git-commands.ts";
import { type CloneTarget, dissociate, gitIn, isProxied } from "./clone.ts";
import { addSections } from "./clone-config.ts";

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
  const { root, folder, url, remote, signal } = place;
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
    if (remote !== undefined) reason = await download(place, await git.text(["ls-remote", "--get-url", "--", remote], { signal }), remote);
  } else if (url !== null && (await isProxied(place, url))) reason = await download(place, url, "origin");
  await git.run(["lfs", "checkout"], { signal });
  const missing = (await pointersOf(place)).map(({ path }) => path);
  return missing.length === 0 ? [] : [`These files are pointers of Git LFS: ${abbreviatedPaths(missing)}. ${reason}`];
}

/** Returns the reason that applies if files stay pointers. */
async function download(place: CloneTarget, url: string, remote: string): Promise<string> {
  // Otherwise `.lfsconfig` could name any server.
  const endpoint = `lfs.url=${url.replace(/(\.git)?\/?$/, ".git")}/info/lfs`;
  const { lines } = await gitIn(place).run(["-c", endpoint, "-c", "lfs.transfer.maxRetries=1", "lfs", "fetch", remote], {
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
