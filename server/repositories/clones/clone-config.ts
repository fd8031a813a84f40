import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { readIfExists } from "../../core/util/files.ts";
import { statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";
import { ALTERNATES, alternatesLine } from "../../sessions/git/checkpoint-store.ts";
import { configText, quoted } from "../../sessions/git/drivers.ts";
import { mirroredRef } from "../../sessions/git/session-base.ts";
import type { Author, Setting } from "../folders/user-git.ts";
import { readConfig } from "../git-commands.ts";
import { headOf } from "../remotes/mirror-git.ts";
import type { RemoteAccess } from "../remotes/remote.ts";

/* The files of `.git` are written without git, which would run programs that an existing configuration names. */

/** The remotes that the clone of a folder has besides the folder. */
export interface CloneRemotes {
  readonly servers?: RemoteAccess["servers"];
  /** Name of the one that the session began from. */
  readonly remote?: string | undefined;
}

export interface CloneSettings extends CloneRemotes {
  readonly author: Author;
  /** URL of the repository; null if the repository is no longer available. */
  readonly url: string | null;
  /** Branch or tag that the session began from. */
  readonly ref: string;
  /** See `Remote`. */
  readonly isOwn?: boolean | undefined;
}

/** Settings by the headers of their sections. */
type Sections = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Hashes by the full names of refs. */
export type Refs = ReadonlyMap<string, string>;

/** Folder of a clone with the settings and files that it has from the user's git. Only the gateway writes it. */
export const CONVENTIONS = ".git/conventions";
const HEADS = "refs/heads/";
const REMOTE_HEADER = /^\[remote "(.+)"\]\n/;

/** Lets a repository borrow the objects of a mirror. @param finalRoot its folder when git reads it */
export function borrowObjects(root: string, mirror: string, finalRoot = root): Promise<void> {
  return writeWorkspaceFile(root, ALTERNATES, alternatesLine(join(finalRoot, ".git"), mirror));
}

/** Whether a repository borrows objects. */
export async function borrows(root: string): Promise<boolean> {
  return (await statWorkspaceEntry(root, ALTERNATES)) !== null;
}

/** Gives a repository the refs of a fresh clone, unless it has packed refs. Its own refs take precedence. */
export async function writeRefs(
  root: string,
  mirror: string,
  refs: Refs,
  ref: string,
  { servers = [], remote }: CloneRemotes = {},
): Promise<void> {
  if ((await statWorkspaceEntry(root, ".git/packed-refs")) !== null) return;
  // The tags of the repository itself come last, and replace those of the same name.
  const sources = [...servers.map(({ name }) => [name, name] as const), [ownRemoteName(servers), undefined] as const];
  const cloned = new Map<string, string>();
  for (const [name, source] of sources) {
    const prefix = mirroredRef(source, "");
    for (const [full, hash] of refs) {
      const own = full.startsWith(prefix) ? full.slice(prefix.length) : "";
      if (own.startsWith(HEADS)) cloned.set(`refs/remotes/${name}/${own.slice(HEADS.length)}`, hash);
      else if (own.startsWith("refs/tags/")) cloned.set(own, hash);
    }
    const main = `refs/remotes/${name}/${await headOf(mirror, source)}`;
    if (cloned.has(main)) await writeWorkspaceFile(root, `.git/refs/remotes/${name}/HEAD`, `ref: ${main}\n`);
  }
  const lines = [...cloned].map(([name, hash]) => `${hash} ${name}\n`);
  const base = refs.get(mirroredRef(remote, HEADS + ref));
  const head = (await readInside(root, ".git/HEAD", LIMITS.fileBytes))?.toString().trim() ?? "";
  // A branch cannot be the folder of another one.
  if (base !== undefined && !`${head}/`.startsWith(`ref: ${HEADS}${ref}/`)) lines.push(`${base} ${HEADS}${ref}\n`);
  await writeWorkspaceFile(root, ".git/packed-refs", lines.join(""));
  const shallow = await readIfExists(join(mirror, "shallow"));
  if (shallow !== null) await writeWorkspaceFile(root, ".git/shallow", shallow);
}

/** Whether a repository has only the configuration that the restore of a checkpoint gives to a new one. */
export async function isUnconfigured(root: string): Promise<boolean> {
  return /^\[core\]\n(\t(repositoryformatversion|filemode|bare|logallrefupdates|ignorecase|precomposeunicode) = \w+\n)+$/.test(
    await readConfig(root),
  );
}

/** Adds the author and the remotes to the configuration of a repository, unless it has a remote. */
export async function writeConfig(root: string, settings: CloneSettings): Promise<void> {
  if ((await readConfig(root)).includes('[remote "')) return;
  await addSections(root, { user: { ...settings.author }, ...remoteSections(settings) });
}

/** Gives a clone the remotes that its folder has gained, and their current URLs. Keeps those that its programs have set. */
export async function followServers(root: string, { url, servers = [] }: Pick<RemoteAccess, "url" | "servers">): Promise<void> {
  const config = await readConfig(root);
  const sections = config.split(/^(?=\[)/m).map((section) => {
    const name = REMOTE_HEADER.exec(section)?.[1];
    const server = servers.find((each) => each.name === name);
    if (server === undefined) return section;
    // The folder gives way to the remote of its name, except in clones of version 0.2.0.
    if (section.includes(lineOf("url", url)) && section.includes(lineOf("movable", "true")))
      return sectionsText(remoteSection(ownRemoteName(servers), url, { movable: "true" }));
    const [, former] = /^\tfolderUrl = (.*)$/m.exec(section) ?? [];
    if (!section.includes(`\turl = ${former}\n`)) return section;
    return section.replace(/^\t(url|folderUrl) = (.*)\n/gm, (line, key, value) => (value === former ? lineOf(key, server.url) : line));
  });
  const names = sections.flatMap((section) => REMOTE_HEADER.exec(section)?.[1] ?? []);
  // The first fetch removes the branches that the folder has left under this name.
  const added = servers
    .filter(({ name }) => !names.includes(name))
    .map(({ name, url }) => sectionsText(remoteSection(name, url, { folderUrl: url, prune: "true" })));
  const text = [...sections, ...added].join("");
  if (config.endsWith("\n") && text !== config) await writeWorkspaceFile(root, ".git/config", text);
}

function remoteSection(name: string, url: string, more: Readonly<Record<string, string>>): Sections {
  return { [`remote "${name}"`]: { url, fetch: `+${HEADS}*:refs/remotes/${name}/*`, ...more } };
}

/** Returns the sections by which a clone fetches and pushes. Pure. */
function remoteSections({ url, ref, servers = [], remote, isOwn }: CloneSettings): Sections {
  if (url === null) return {};
  const own = { name: ownRemoteName(servers), url };
  const { name: first } = servers[0] ?? own;
  return {
    ...Object.assign({}, ...servers.map(({ name, url }) => remoteSection(name, url, { folderUrl: url }))),
    ...remoteSection(own.name, url, isOwn ? { movable: "true" } : {}),
    [`branch ${quoted(ref)}`]: { remote: remote ?? own.name, merge: HEADS + ref },
    push: { autoSetupRemote: "true" },
    ...(first !== "origin" && { remote: { pushDefault: first } }),
    // Otherwise git cannot choose between the remotes that have a branch.
    ...(servers.length > 0 && { checkout: { defaultRemote: first } }),
  };
}

/** Returns the remotes that a clone has from its folder, with the URLs that they had there. Its programs can have changed the answer. */
export async function clonedServers(root: string): Promise<NonNullable<CloneRemotes["servers"]>> {
  const config = await readConfig(root).catch(() => "");
  const found = config.matchAll(/^\[remote "([\w.-]+)"\]\n(?:\t.*\n){0,9}?\tfolderUrl = "?([^"\p{Cc}]{1,2048})/gmu);
  return [...found].map(([, name = "", url = ""]) => ({ name, url }));
}

/** Returns the name that a clone has for the repository itself. Pure. */
export function ownRemoteName(servers: NonNullable<CloneRemotes["servers"]>): string {
  if (servers.length === 0) return "origin";
  return servers.some(({ name }) => name === "folder") ? "local-folder" : "folder";
}

/** Appends sections to the configuration of a repository. */
export async function addSections(root: string, sections: Sections): Promise<void> {
  await writeWorkspaceFile(root, ".git/config", (await readConfig(root)) + sectionsText(sections));
}

function sectionsText(sections: Sections): string {
  return Object.entries(sections)
    .flatMap(([name, values]) => [`[${name}]\n`, ...Object.entries(values).map(([key, value]) => lineOf(key, value))])
    .join("");
}

function lineOf(key: string, value: string): string {
  return `\t${key} = ${/^[\w@%+*:./-]+$/.test(value) ? value : quoted(value)}\n`;
}

/** Replaces the settings that a clone has from the user's git. Its own settings take precedence. */
export async function writeConventions(root: string, settings: readonly Pick<Setting, "key" | "value">[]): Promise<void> {
  await includeConfig(root, "config", configText(settings));
}

/** Writes a file of `CONVENTIONS`, and lets the configuration of the clone include it. */
export async function includeConfig(root: string, name: string, text: string): Promise<void> {
  await writeWorkspaceFile(root, `${CONVENTIONS}/${name}`, text);
  const [config, include] = [await readConfig(root), `[include]\n\tpath = conventions/${name}\n`];
  if (config !== "" && !config.includes(include)) await writeWorkspaceFile(root, ".git/config", include + config);
}
