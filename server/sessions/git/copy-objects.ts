import { expectSuccess, type Git } from "./git.ts";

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
  // Searching for new deltas would take most of the time.
  const args = ["-c", `pack.compression=${level}`, "pack-objects", "--stdout", "--quiet", "--window=0", "--delta-base-offset"];
  expectSuccess(await from.read(args, { input: `${missing.join("\n")}\n`, signal }, receive), "The repository is damaged.");
  return true;
}
