import { expectSuccess, type Git, GitError, returnGitError } from "./git.ts";

export interface ObjectCopy {
  readonly from: Git;
  readonly to: Git;
  /** Arguments of `git rev-list` that name the objects. */
  readonly revisions: readonly string[];
  /** Further revisions, of which there may be too many for arguments. Excluded ones begin with `^`. */
  readonly tips?: readonly string[];
  /** Called with the objects that `to` lacks, before they are copied. */
  readonly prepare?: (missing: readonly string[]) => Promise<void>;
  /** Adds a pack to `to`. Not called if it has all objects. */
  readonly receive: (pack: AsyncIterable<Uint8Array>) => Promise<unknown>;
  /** Whether a few objects stay uncompressed, so that a bucket receives only their changed parts. */
  readonly isPlain?: boolean | undefined;
  readonly signal: AbortSignal;
}

const MAX_PLAIN_OBJECTS = 64;

/** Copies those objects that a repository lacks. Returns false if there were none. @throws GitError */
export async function copyObjects({ from, to, revisions, tips = [], prepare, receive, isPlain, signal }: ObjectCopy): Promise<boolean> {
  const listed = await from.run(["rev-list", "--objects", "--no-object-names", "--stdin", ...revisions, "--"], {
    input: tips.map((tip) => `${tip}\n`).join(""),
    signal,
  });
  expectSuccess(listed, "The repository is incomplete.");
  // `--missing=print` marks objects with a question mark.
  const input = listed.output.toString().replaceAll("?", "");
  const found = await to.text(["cat-file", "--batch-check=%(objectname)", "--buffer"], { input, signal });
  const missing = found.match(/^[0-9a-f]{40}(?= missing$)/gm);
  if (missing === null) return false;
  await prepare?.(missing);
  const level = isPlain && missing.length <= MAX_PLAIN_OBJECTS ? 0 : 1;
  expectSuccess(await from.read(packing(level), { input: `${missing.join("\n")}\n`, signal }, receive), "The repository is damaged.");
  return true;
}

/**
 * Copies the objects of some revisions with one command, without asking which of them the receiver has. Omits those that `from` lacks, so
 * `receive` has to reject an incomplete pack. Returns false if git fails on either side.
 */
export async function sendObjects({
  from,
  revisions,
  receive,
  signal,
}: Pick<ObjectCopy, "from" | "revisions" | "receive" | "signal">): Promise<boolean> {
  const args = [...packing(1), "--revs", "--missing=allow-any", "--no-use-bitmap-index"];
  const exit = await from.read(args, { input: `${revisions.join("\n")}\n`, signal }, receive).catch(returnGitError);
  return !(exit instanceof GitError) && exit.exitCode === 0;
}

/** Returns the command that writes a pack. Searching for new deltas would take most of its time. */
function packing(level: number): string[] {
  return ["-c", `pack.compression=${level}`, "pack-objects", "--stdout", "--quiet", "--window=0", "--delta-base-offset"];
}
