import { join } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { statWorkspaceEntry, writeWorkspaceFile } from "../../../files/workspace/workspace.ts";
import { readInside } from "../../../files/workspace/workspace-path.ts";
import { ALTERNATES, alternatesLine } from "../../../sessions/git/checkpoint-store.ts";
import { Git } from "../../../sessions/git/git.ts";
import type { Author } from "../folders/user-git.ts";

/* The files of `.git` are written without git, which would run programs that an existing configuration names. */

export interface CloneSettings {
  readonly author: Author;
  /** URL of the remote `origin`; null if the repository is no longer available. */
  readonly url: string | null;
  /** Branch or tag that the session began from. */
  readonly ref: string;
}

/** Hashes by the full names of refs. */
export type Refs = ReadonlyMap<string, string>;

const HEADS = "refs/heads/";

/** Returns the branches and tags of a mirror. @throws GitError */
export async function refsOf(mirror: string, signal?: AbortSignal): Promise<Refs> {
  const args = ["--git-dir=.", "for-each-ref", "--format=%(objectname) %(refname)", "refs/heads", "refs/tags"];
  const lines = (await Git.outside(mirror).text(args, { signal })).split("\n").filter((line) => line !== "");
  return new Map(lines.map((line) => [line.slice(line.indexOf(" ") + 1), line.slice(0, line.indexOf(" "))]));
}

/** Lets a repository borrow the objects of a mirror. @param finalRoot its folder when git reads it */
export function borrowObjects(root: string, mirror: string, finalRoot = root): Promise<void> {
  return writeWorkspaceFile(root, ALTERNATES, alternatesLine(join(finalRoot, ".git"), mirror));
}

/** Whether a repository borrows objects. */
export async function borrows(root: string): Promise<boolean> {
  return (await statWorkspaceEntry(root, ALTERNATES)) !== null;
}

/** Gives a repository the refs of a fresh clone, unless it has packed refs. Its own refs take precedence. */
export async function writeRefs(root: string, mirror: string, refs: Refs, ref: string): Promise<void> {
  if ((await statWorkspaceEntry(root, ".git/packed-refs")) !== null) return;
  const lines = [...refs].map(([name, hash]) => `${hash} ${name.replace(HEADS, "refs/remotes/origin/")}\n`);
  const base = refs.get(HEADS + ref);
  const head = (await readInside(root, ".git/HEAD", LIMITS.fileBytes))?.toString().trim() ?? "";
  // A branch cannot be the folder of another one.
  if (base !== undefined && !`${head}/`.startsWith(`ref: ${HEADS}${ref}/`)) lines.push(`${base} ${HEADS}${ref}\n`);
  await writeWorkspaceFile(root, ".git/packed-refs", lines.join(""));
  const main = /^ref: refs\/heads\/(.+)/.exec((await readIfExists(join(mirror, "HEAD"))) ?? "")?.[1];
  if (refs.has(`${HEADS}${main}`)) await writeWorkspaceFile(root, ".git/refs/remotes/origin/HEAD", `ref: refs/remotes/origin/${main}\n`);
  const shallow = await readIfExists(join(mirror, "shallow"));
  if (shallow !== null) await writeWorkspaceFile(root, ".git/shallow", shallow);
}

/** Whether a repository has only the configuration that the restore of a checkpoint gives to a new one. */
export async function isUnconfigured(root: string): Promise<boolean> {
  return /^\[core\]\n(\t(repositoryformatversion|filemode|bare|logallrefupdates) = \w+\n)+$/.test(await readConfig(root));
}

/** Adds the author and the remote to the configuration of a repository, unless it has the remote. */
export async function writeConfig(root: string, { author, url, ref }: CloneSettings): Promise<void> {
  if ((await readConfig(root)).includes('[remote "origin"]')) return;
  const remote = { url: url ?? "", fetch: "+refs/heads/*:refs/remotes/origin/*" };
  const tracking = { remote: "origin", merge: HEADS + ref };
  await addSections(root, {
    user: { ...author },
    ...(url !== null && { 'remote "origin"': remote, [`branch ${quoted(ref)}`]: tracking, push: { autoSetupRemote: "true" } }),
  });
}

/** Appends sections to the configuration of a repository. */
export async function addSections(root: string, sections: Readonly<Record<string, Readonly<Record<string, string>>>>): Promise<void> {
  const lines = Object.entries(sections).flatMap(([name, values]) => [
    `[${name}]\n`,
    ...Object.entries(values).map(([key, value]) => `\t${key} = ${/^[\w@%+*:./-]+$/.test(value) ? value : quoted(value)}\n`),
  ]);
  await writeWorkspaceFile(root, ".git/config", (await readConfig(root)) + lines.join(""));
}

/** Returns the configuration of a repository as text. */
export async function readConfig(root: string): Promise<string> {
  return (await readInside(root, ".git/config", LIMITS.fileBytes))?.toString() ?? "";
}

function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, "\\$&").replace(/\p{Cc}/gu, " ")}"`;
}
