import { isUtf8 } from "node:buffer";
import type { ChangedFile } from "../../../generated/gateway/types.ts";
import { redactSecrets } from "../../core/security/redact-secrets.ts";
import { shortened } from "../../core/util/text.ts";
import type { Diff } from "../../sessions/changes/diffs.ts";
import { markGenerated } from "../../sessions/changes/generated-files.ts";
import { decodeLines, type Git } from "../../sessions/git/git.ts";
import { objectOutput } from "../../sessions/git/git-cache.ts";

/** Length of the excerpt, in UTF-16 code units: about 10,000 tokens. */
const EXCERPT_UNITS = 40_000;
const MAX_FILES = 80;
/** Files with more changed lines or more bytes are only listed. */
const MAX_FILE_LINES = 3_000;
const MAX_FILE_SIZE = "512k";

const SECRET =
  /(^|\/)(\.env[^/]*|\.npmrc|\.netrc|\.pypirc|\.pgpass|id_(rsa|dsa|ecdsa|ed25519)|(credentials|secrets?)(\.(json|ya?ml|toml|ini|txt))?)$|\.(env|pem|key|tfvars|tfstate)$/i;

/** Returns the files whose changes a model may read: no generated ones, and none that usually hold secrets. Pure. */
export function readableFiles(files: readonly ChangedFile[]): ChangedFile[] {
  const isReadable = ({ path, oldPath = path, binary, generated, change, additions, deletions }: ChangedFile) =>
    !binary && change !== "deleted" && additions + deletions <= MAX_FILE_LINES && !generated && !SECRET.test(path) && !SECRET.test(oldPath);
  return files.filter(isReadable).slice(0, MAX_FILES);
}

/** A line of a patch that stands for content elsewhere: a commit of a submodule, or a file in Git LFS. */
const POINTER = /^[-+](Subproject commit |oid sha256:)/m;

type Trees = Pick<Diff, "store" | "base" | "from"> & { readonly checkpoint: { readonly tree: string } };

/**
 * Returns the patch with every change, except in files that are marked as generated; null if a model cannot or must not read one of them.
 *
 * @param excerpts the maximum length, as a multiple of that of an excerpt
 * @throws GitError
 */
export async function wholeDiff(git: Git, from: string, to: string, files: readonly ChangedFile[], excerpts = 1): Promise<string | null> {
  const isHidden = ({ binary, path, oldPath = path }: ChangedFile) => binary || SECRET.test(path) || SECRET.test(oldPath);
  const written = files.filter(({ generated }) => !generated);
  const lines = written.reduce((sum, { additions, deletions }) => sum + additions + deletions, 0);
  if (files.some(isHidden) || lines > MAX_FILE_LINES * excerpts) return null;
  if (written.length === 0) return "";
  const patch = await patchOf(git, from, to, written.length === files.length ? [] : pathsOf(written));
  if (patch.length > EXCERPT_UNITS * excerpts) return null;
  const text = decodeLines(patch);
  return /^Binary files /m.test(text) || POINTER.test(text) || redactSecrets(text) !== text ? null : encodingNote(patch) + text;
}

/** Returns a patch of some files that fits into a prompt. @throws GitError */
export async function diffExcerpt({ store: { git }, base, from, checkpoint }: Trees, files: readonly ChangedFile[]): Promise<string> {
  const paths = pathsOf(readableFiles(await markGenerated(git, base, files)));
  return paths.length === 0 ? "" : sharedExcerpt(await patchOf(git, from, checkpoint.tree, paths));
}

function pathsOf(files: readonly ChangedFile[]): string[] {
  return files.flatMap(({ path, oldPath }) => (oldPath === undefined ? path : [path, oldPath]));
}

/** @param paths empty for all files */
function patchOf(git: Git, from: string, to: string, paths: readonly string[]): Promise<Buffer> {
  const settings = ["--literal-pathspecs", "-c", `core.bigFileThreshold=${MAX_FILE_SIZE}`, "-c", "core.quotePath=false"];
  const args = ["diff-tree", "-r", "--patch", "--unified=2", "--no-ext-diff", "--no-textconv", "--find-renames", from, to];
  return objectOutput(git, [...settings, ...args, "--ignore-submodules=none", "--", ...paths], [from, to]);
}

/** Shortens the largest files of a patch until it fits, and removes what looks like a secret. Pure. */
export function sharedExcerpt(patch: Buffer): string {
  const parts: string[] = [];
  for (let start = 0; start < patch.length;) {
    const end = patch.indexOf("\ndiff --git ", start) + 1 || patch.length;
    parts.push(decodeLines(patch.subarray(start, Math.min(end, start + EXCERPT_UNITS))));
    start = end;
  }
  let [room, share] = [EXCERPT_UNITS, EXCERPT_UNITS];
  for (const [index, length] of parts
    .map((part) => part.length)
    .sort((one, other) => one - other)
    .entries()) {
    share = Math.floor(room / (parts.length - index));
    if (length > share) break;
    room -= length;
  }
  return encodingNote(patch) + parts.map((part) => redactSecrets(shortened(part, share)).trimEnd()).join("\n");
}

/** Returns the line that shows an agent how `decodeLines` reads a patch. Empty for UTF-8. */
function encodingNote(patch: Buffer): string {
  return isUtf8(patch) ? "" : "[Lines that are not UTF-8 are shown as ISO-8859-1, which may be wrong.]\n";
}
