import type { ChangedFile } from "../../../generated/gateway/types.ts";
import { redactSecrets } from "../../core/security/redact-secrets.ts";
import { shortened } from "../../core/util/text.ts";
import type { Diff } from "../../sessions/changes/diffs.ts";
import { markGenerated } from "../../sessions/changes/generated-files.ts";
import { decodeLines } from "../../sessions/git/git.ts";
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

/** Returns a patch of some files that fits into a prompt. @throws GitError */
export async function diffExcerpt({ store: { git }, base, from, checkpoint }: Diff, files: readonly ChangedFile[]): Promise<string> {
  const readable = readableFiles(await markGenerated(git, base, files));
  const paths = readable.flatMap(({ path, oldPath }) => (oldPath === undefined ? path : [path, oldPath]));
  if (paths.length === 0) return "";
  const settings = ["--literal-pathspecs", "-c", `core.bigFileThreshold=${MAX_FILE_SIZE}`, "-c", "core.quotePath=false"];
  const args = ["diff-tree", "-r", "--patch", "--unified=2", "--no-ext-diff", "--no-textconv", "--find-renames", from, checkpoint.tree];
  return sharedExcerpt(await objectOutput(git, [...settings, ...args, "--", ...paths], [from, checkpoint.tree]));
}

/** Shortens the largest files of a patch until it fits, and removes what looks like a secret. Pure. */
export function sharedExcerpt(patch: Buffer): string {
  const parts: string[] = [];
  for (let start = 0; start < patch.length; ) {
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
  return parts.map((part) => redactSecrets(shortened(part, share)).trimEnd()).join("\n");
}
