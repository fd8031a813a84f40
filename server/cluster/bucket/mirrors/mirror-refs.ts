import { mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { nullIfAbsent } from "../../../core/util/files.ts";
import { Git } from "../../../sessions/git/git.ts";
import { NAMESPACES } from "../../../sessions/git/session-base.ts";

/** All of a mirror but its objects: the contents of `FILES` and of loose refs, by path. In Latin-1, because a name can have any bytes. */
export type MirrorRefs = Readonly<Record<string, string>>;

/** The refs of a local mirror, and those in the database. */
export interface RefPair {
  readonly local: MirrorRefs;
  readonly stored: MirrorRefs;
}

const FILES = ["config", "shallow", "HEAD"];
const FORMAT = "--format=%(refname) %(if)%(symref)%(then)ref: %(symref)%(else)%(objectname)%(end)";

/**
 * Gives each side the changes of the other. A ref that both have changed stays as it is until the next fetch: either may be newer, and a
 * gateway must not lose what it has just fetched. Pure.
 */
export function mergeRefs(before: RefPair, now: RefPair): RefPair {
  const names = [...new Set([...Object.keys(now.local), ...Object.keys(now.stored)])];
  const merged = (own: keyof RefPair, other: keyof RefPair): MirrorRefs =>
    Object.fromEntries(
      names.flatMap((name) => {
        const follows = now[own][name] === before[own][name] && now[other][name] !== before[other][name];
        const value = now[follows ? other : own][name];
        return value === undefined ? [] : [[name, value]];
      }),
    );
  return { local: merged("local", "stored"), stored: merged("stored", "local") };
}

export async function readRefs(mirror: string): Promise<MirrorRefs> {
  const listed = (await Git.outside(mirror, { GIT_DIR: mirror }).bytes(["for-each-ref", FORMAT])).toString("latin1");
  const refs: Record<string, string> = Object.fromEntries([...listed.matchAll(/([^ ]+) (.+\n)/g)].map(([, name, value]) => [name, value]));
  for (const name of FILES) {
    const text = await readFile(join(mirror, name), "latin1").catch(nullIfAbsent);
    if (text !== null) refs[name] = text;
  }
  return refs;
}

/** Replaces the refs of a mirror that nobody else writes. Readers see the old or the new value of each. */
export async function writeRefs(mirror: string, before: MirrorRefs, after: MirrorRefs): Promise<void> {
  const changed = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name]);
  if (changed.length === 0) return;
  const pathOf = (name: string) => Buffer.concat([Buffer.from(`${mirror}/`), Buffer.from(name, "latin1")]);
  const write = async (name: string, text: string) => {
    await mkdir(pathOf(dirname(name)), { recursive: true });
    await writeFile(pathOf("packed-refs.new"), text, { encoding: "latin1", flush: true });
    await rename(pathOf("packed-refs.new"), pathOf(name));
  };
  const isPacked = (name: string) => name.startsWith("refs/") && after[name]?.startsWith("ref: ") === false;
  const lines = Object.entries(after).flatMap(([name, value]) => (isPacked(name) ? [`${value.trimEnd()} ${name}\n`] : []));
  await write("packed-refs", lines.join(""));
  for (const name of changed) {
    const value = after[name];
    if (value !== undefined && !isPacked(name)) await write(name, value);
    else if (name in before) await rm(pathOf(name)).catch(ignoreNoFile);
  }
  // The folders of namespaces show which remotes a mirror has.
  const namespaces = changed.filter((name) => name.startsWith(NAMESPACES)).map((name) => name.split("/", 3).join("/"));
  for (const folder of new Set(["refs", ...namespaces])) await mkdir(pathOf(folder), { recursive: true });
}

function ignoreNoFile(error: NodeJS.ErrnoException): void {
  if (!["ENOENT", "ENOTDIR", "ERR_FS_EISDIR"].includes(error.code ?? "")) throw error;
}
