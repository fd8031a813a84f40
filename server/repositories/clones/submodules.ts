import { realpath } from "node:fs/promises";
import { join, resolve } from "node:path";
import { removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { isWithin, withFolder } from "../../files/workspace/workspace-path.ts";
import { GitError, gitFailure } from "../../sessions/git/git.ts";
import { MAX_SUBMODULE_DEPTH, readWorkingCommits, WORKING_COMMITS } from "../../sessions/git/submodule-checkouts.ts";
import { folderGit } from "../folders/folder-git.ts";
import { gitForSubmodules } from "../folders/folder-servers.ts";
import type { Author } from "../folders/user-git.ts";
import { urlAtServer } from "../git-address.ts";
import { configEntries, copyAs, textOrNull, withTemporaryRepository } from "../git-commands.ts";
import { pathOf } from "../remotes/remote-paths.ts";
import { type CloneTarget, copyFromFolder, gitIn, isProxied } from "./clone.ts";
import { addSections } from "./clone-config.ts";
import { addLargeFiles } from "./large-files.ts";

interface Submodule {
  readonly path: string;
  readonly commit: string;
  /** Null if `.gitmodules` has none. */
  readonly url: string | null;
}

/**
 * Checks out the recorded commit of each submodule, without its history: from the user's folder, or from the repository's server.
 * A restored repository gets the commits of `WORKING_COMMITS` instead.
 *
 * @param prefix path of this repository in the workspace
 * @returns sentences about the submodules that stay empty
 */
export async function addSubmodules(place: CloneTarget, author: Author, prefix = "", depth = 1): Promise<string[]> {
  if (!(await statWorkspaceEntry(place.root, ".gitmodules"))?.isFile()) return [];
  const notes: string[] = [];
  const working = await readWorkingCommits(place.root);
  for (const submodule of await submodulesOf(place)) {
    const { path } = submodule;
    if ((await statWorkspaceEntry(place.root, `${path}/.git`)) !== null) continue;
    if ((await withFolder(place.root, path, { createsFolders: true }, async (_folder, real) => real)) !== path) continue;
    try {
      if (depth > MAX_SUBMODULE_DEPTH) throw new GitError(`It is nested more than ${MAX_SUBMODULE_DEPTH} levels deep.`);
      const commit = working.get(path) ?? submodule.commit;
      const inner = await checkOut(place, { ...submodule, commit }, author).catch(async (error: unknown) => {
        if (!(error instanceof GitError) || commit === submodule.commit) throw error;
        await removeTreeInside(place.root, `${path}/.git`);
        const recorded = await checkOut(place, submodule, author);
        notes.push(`The submodule ${prefix}${path} is at its recorded commit instead of ${commit.slice(0, 10)}. ${error.message}`);
        return recorded;
      });
      notes.push(...(await addLargeFiles(inner)), ...(await addSubmodules(inner, author, `${prefix}${path}/`, depth + 1)));
    } catch (error) {
      if (!(error instanceof GitError)) throw error;
      await removeTreeInside(place.root, `${path}/.git`);
      notes.push(`The submodule ${prefix}${path} is empty. ${error.message}`);
    }
  }
  await removeTreeInside(place.root, WORKING_COMMITS);
  return notes;
}

async function submodulesOf(place: CloneTarget): Promise<Submodule[]> {
  const [git, { signal }] = [gitIn(place), place];
  const links = (await git.records(["ls-files", "--stage", "-z"], { signal })).filter((line) => line.startsWith("160000 "));
  // Resolves relative URLs. It fails for a submodule without a URL, which only matters for that one.
  for (const line of links) await git.run(["--literal-pathspecs", "submodule", "--quiet", "init", "--", pathOf(line)], { signal });
  const paths = await configEntries(git, ["--file=.gitmodules", "--get-regexp", String.raw`^submodule\..*\.path$`], signal);
  const urls = new Map(await configEntries(git, ["--local", "--get-regexp", String.raw`^submodule\..*\.url$`], signal));
  return links.map((line) => {
    const [key = ""] = paths.find(([, path]) => path === pathOf(line)) ?? [];
    return { path: pathOf(line), commit: line.split(" ")[1] ?? "", url: urls.get(key.replace(/path$/, "url")) ?? null };
  });
}

async function checkOut(outer: CloneTarget, { path, commit, url: named }: Submodule, author: Author): Promise<CloneTarget> {
  const url = outer.url === null || named === null ? named : (urlAtServer(outer.url, named) ?? named);
  const folder = outer.folder === null ? null : await folderOf(outer.folder, path);
  if (folder === null && (url === null || !(await isProxied(outer, url)))) {
    throw new GitError("It is not on the server of the repository. The agent or the set-up command can run git submodule update.");
  }
  const place = { ...outer, root: join(outer.root, path), folder, url, remote: undefined, upstream: undefined };
  const [git, { root, signal }] = [gitIn(place), place];
  await git.bytes(["init", "--quiet", "--template="], { signal });
  const remote = url === null ? {} : { 'remote "origin"': { url, fetch: "+refs/heads/*:refs/remotes/origin/*" } };
  await addSections(root, { user: { ...author }, ...remote });
  if (folder === null) await fetchCommit(place, commit);
  else {
    await writeWorkspaceFile(root, ".git/shallow", `${commit}\n`);
    await copyCommit(folder, place, commit);
  }
  await git.bytes(["checkout", "--quiet", "--force", "--detach", commit], { signal });
  return place;
}

/** Copies a commit from the user's checkout of a submodule, or from its `origin` if the checkout is older. @throws GitError */
async function copyCommit(folder: string, place: CloneTarget, commit: string): Promise<void> {
  const [checkout, revisions, { ownFolder, signal }] = [folderGit(folder), ["--no-walk", commit], place];
  const isMissing = (await textOrNull(checkout, ["cat-file", "-e", commit], signal)) === null;
  // Not the URL in `.gitmodules`, which an agent can change.
  const url = isMissing ? await textOrNull(checkout, ["config", "remote.origin.url"], signal) : null;
  if (ownFolder === undefined || url === null) return copyFromFolder(folder, place, revisions);
  await withTemporaryRepository(async (from, repository) => {
    const fetch = ["--git-dir=.", "fetch", "--quiet", "--depth=1", "--no-tags", "--no-auto-gc", "--", url, commit];
    // The output is not shown, because the URL may contain credentials.
    const { exitCode } = await (await gitForSubmodules(ownFolder, repository)).run(fetch, { signal });
    if (exitCode !== 0) throw new GitError("The folder lacks its commit, and its server has not sent it.");
    await copyAs("pack", { from, to: gitIn(place), revisions, signal });
  });
}

/** @throws GitError with the remedy if the gateway has no access */
async function fetchCommit(place: CloneTarget, commit: string): Promise<void> {
  const { url, proxyPort, signal } = place;
  const { exitCode, lines } = await gitIn(place).run(["fetch", "--quiet", "--depth=1", "--no-tags", "origin", commit], { signal });
  if (exitCode === 0) return;
  if (lines.some((line) => /returned error: 403$|^fatal: repository .* not found$/.test(line))) {
    throw new GitError(`The gateway cannot read ${url}. Register it with a credential, then fork the session or start a new one.`);
  }
  const reasons = lines.filter((line) => !line.includes(`:${proxyPort}/git/`));
  throw new GitError(gitFailure(`Its commit cannot be fetched from ${url}.`, reasons));
}

/** Returns the folder of a submodule that the user has checked out. Its repository must be part of the outer one. @throws GitError */
async function folderOf(outer: string, path: string): Promise<string> {
  const folder = join(outer, path);
  const gitFolder = async (of: string) => {
    const found = await textOrNull(folderGit(of), ["rev-parse", "--git-common-dir"]);
    return found === null ? null : realpath(resolve(of, found));
  };
  const [own, outers] = (await statWorkspaceEntry(outer, `${path}/.git`)) === null ? [] : await Promise.all([folder, outer].map(gitFolder));
  if (own == null || outers == null || own === outers || !(isWithin(outers, own) || isWithin(outer, own))) {
    throw new GitError("It is not checked out in the folder: run git submodule update --init there.");
  }
  return folder;
}
