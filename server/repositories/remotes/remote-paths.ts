import { GatewayError } from "../../core/request/gateway-error.ts";
import { Git, GitError } from "../../sessions/git/git.ts";
import { readObjects } from "../../sessions/git/read-objects.ts";
import { folderGit } from "../folders/folder-git.ts";
import { textOrNull } from "../git-commands.ts";
import type { Remote } from "./remote.ts";

/** An entry of a tree. */
export interface TreeFile {
  readonly mode: string;
  readonly id: string;
  /** Null for a submodule, a folder and a very large file. */
  readonly content: Buffer | null;
}

/** Time after which a listing is given up, in ms. */
const TIMEOUT_MS = 30_000;

/** Returns the paths of the files in a branch or tag. Otherwise like `committedTree`. */
export async function committedPaths(remote: Remote, ref: string | undefined): Promise<string[]> {
  const tree = await committedTree(remote, ref);
  return tree === null ? [] : listRecords(tree.git, ["ls-tree", "-r", "-z", "--name-only", tree.commit]);
}

/**
 * Finds a branch or tag, by default HEAD; null if there is no commit yet. A folder is read itself, so that its mirror need not be current.
 *
 * @throws GatewayError NOT_FOUND
 */
export async function committedTree(
  { kind, location, mirror, name, isOwn }: Remote,
  ref: string | undefined,
): Promise<{ git: Git; commit: string } | null> {
  const git = kind === "folder" ? folderGit(location) : Git.outside(mirror);
  for (const fullName of ref === undefined
    ? ["HEAD"]
    : ["heads", "tags", ...(isOwn ? ["remotes"] : [])].map((refs) => `refs/${refs}/${ref}`)) {
    const commit = await textOrNull(git, ["show-ref", "--verify", "--hash", fullName]);
    if (commit !== null) return { git, commit };
  }
  if (ref === undefined) return null;
  throw new GatewayError("NOT_FOUND", `${name} has no branch or tag ${ref}.`);
}

/** Returns the paths of the working files of a folder, except ignored ones. */
export async function workingPaths({ location }: Remote): Promise<string[]> {
  const tagged = await listRecords(folderGit(location), [
    "ls-files",
    "-z",
    "-t",
    "--cached",
    "--deleted",
    "--others",
    "--exclude-standard",
  ]);
  const deleted = new Set(tagged.filter((record) => record.startsWith("R ")).map((record) => record.slice(2)));
  return tagged.map((record) => record.slice(2)).filter((path) => !deleted.has(path));
}

/** Returns the records of a command with `-z`. @throws GitError */
export async function listRecords(git: Git, args: readonly string[]): Promise<string[]> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  return git.records(args, { signal }).catch((error: unknown) => {
    throw signal.aborted ? new GitError("Listing the files of the repository has taken too long.") : error;
  });
}

/** Returns the path in a record of `git ls-tree -z` or `git ls-files --stage -z`. Pure. */
export function pathOf(record: string): string {
  return record.slice(record.indexOf("\t") + 1);
}

/** Reads the entries that records of `git ls-tree -z -l` name, by their paths. @throws GitError */
export async function readEntries(git: Git, records: readonly string[], maxBytes: number): Promise<Map<string, TreeFile>> {
  const entries = records.map((record) => {
    const [mode = "", , id = "", size] = record.split(/\s+/, 4);
    return { path: pathOf(record), mode, id, isRead: Number(size) <= maxBytes };
  });
  const ids = entries.flatMap(({ id, isRead }) => (isRead ? [id] : []));
  const contents = await readObjects(git, ids);
  return new Map(entries.map(({ path, mode, id }) => [path, { mode, id, content: contents.get(id) ?? null }]));
}
