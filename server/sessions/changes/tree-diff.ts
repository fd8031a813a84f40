import { createHash, type Hash } from "node:crypto";
import { PassThrough } from "node:stream";
import { pipeline } from "node:stream/promises";
import { LRUCache } from "lru-cache";
import type { ChangedFile, ChangeTotals } from "../../../generated/gateway/types.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { EMPTY_TREE } from "../git/checkpoint.ts";
import { configVariables, decodePath, expectSuccess, type Git, splitBytes } from "../git/git.ts";
import { objectOutput, rawDifference } from "../git/git-cache.ts";

/** A file in a tree. */
export interface TreeFile {
  /** Octal, as git prints it. */
  readonly mode: string;
  readonly id: string;
}

/** A path whose file differs between two trees. */
export interface TreeChange {
  /** The path as clients see it. */
  readonly path: string;
  /** The path as git stores it. */
  readonly bytes: Buffer;
  readonly before: TreeFile | null;
  readonly after: TreeFile | null;
}

const LINK = "120000";
export const SUBMODULE = "160000";
const MODES: Readonly<Record<string, ChangedFile["mode"]>> = { "100755": "executable", [LINK]: "link", [SUBMODULE]: "submodule" };

/** Attributes such as `-diff` must not hide content. Larger files count as binary, so that git does not load them to count lines. */
const PLAIN = { GIT_ATTR_SOURCE: EMPTY_TREE, ...configVariables([["core.bigFileThreshold", "32m"]]) };
const DIFF_TREE = ["diff-tree", "-r", "--no-ext-diff", "--no-textconv", "--ignore-submodules=none"];
export const IGNORE_WHITESPACE = "--ignore-all-space";
/** Number of characters of a fingerprint, in Base64. */
const FINGERPRINT_LENGTH = 22;
/** Number of bytes at the start of a patch whose hunks are kept. */
const KEPT_PATCH_BYTES = 256 * 1024;

/** The hunks that `hashEdits` has read, by `OLD..NEW` and repository. A review requests them next. */
const patches = new LRUCache<string, Buffer>({ max: 1000, maxSize: 4 * KEPT_PATCH_BYTES, sizeCalculation: ({ length }) => length });

/** Returns the paths that differ between two trees, without reading their content. A rename is a deletion and a creation. */
export async function changedPaths(git: Git, from: string, to: string): Promise<TreeChange[]> {
  if (from === to) return [];
  const fields = splitBytes(await rawDifference(git, from, to), "\0");
  const changes: TreeChange[] = [];
  for (let at = 0; at + 1 < fields.length; at += 2) {
    const bytes = fields[at + 1] as Buffer;
    const { before, after } = parseHeader(fields[at] as Buffer);
    changes.push({ path: decodePath(bytes), bytes, before, after });
  }
  return changes;
}

/** Returns the files that differ between two trees, with renames and numbers of lines, sorted by path. */
export async function changedFiles(git: Git, from: string, to: string): Promise<ChangedFile[]> {
  if (from === to) return [];
  return (await listFiles(git, from, to)).map(({ file }) => file);
}

/** Like `changedFiles`, with the fingerprint of each. */
export async function fingerprintedFiles(git: Git, from: string, to: string): Promise<ChangedFile[]> {
  if (from === to) return [];
  const [files, edits] = await Promise.all([listFiles(git, from, to), hashEdits(git, from, to)]);
  return files.map(({ file, ids }) => {
    const { path, oldPath, mode, oldMode, binary } = file;
    const facts = [path, oldPath, mode, oldMode, (binary ? undefined : edits.get(ids)) ?? ids];
    return { ...file, fingerprint: createHash("sha256").update(JSON.stringify(facts)).digest("base64url").slice(0, FINGERPRINT_LENGTH) };
  });
}

/** Returns the files of two trees without counting the lines that differ only in whitespace. */
export async function recountWithoutWhitespace(git: Git, from: string, to: string, files: readonly ChangedFile[]): Promise<ChangedFile[]> {
  const output = await git.with(PLAIN).bytes([...DIFF_TREE, "-z", "--numstat", "--find-renames", IGNORE_WHITESPACE, from, to]);
  const records = splitBytes(output, "\0");
  const counts = new Map<string, Pick<ChangedFile, "additions" | "deletions">>();
  for (let at = 0; at < records.length; at++) {
    const [, added, deleted, path] = /^(\S+)\t(\S+)\t(.*)$/s.exec(decodePath(records[at] as Buffer)) ?? [];
    // The two paths of a renamed file are the next records.
    if (!path) at += 2;
    counts.set(path || decodePath(records[at] as Buffer), { additions: Number(added) || 0, deletions: Number(deleted) || 0 });
  }
  return files.map((file) => ({ ...file, additions: 0, deletions: 0, ...counts.get(file.path) }));
}

/** Hashes the hunks of each edited file, with their context but without line numbers. The keys are `OLD..NEW`, the IDs of its contents. */
async function hashEdits(git: Git, from: string, to: string): Promise<Map<string, string>> {
  const args = [...DIFF_TREE, "--patch", "--full-index", "--find-renames", "--diff-filter=MR", from, to];
  const hashes = new Map<string, Hash>();
  let hash: Hash | undefined;
  let isInHunk = false;
  let begun = "";
  const start: Uint8Array[] = [];
  let bytes = 0;
  for await (const piece of streamOutput(git.with(PLAIN), args, {})) {
    await yieldIfBusy();
    if (bytes < KEPT_PATCH_BYTES) start.push(piece);
    bytes += piece.length;
    const lines = Buffer.from(piece).toString("latin1").split("\n");
    lines[0] = begun + lines[0];
    begun = lines.pop() ?? "";
    for (const line of lines) {
      if (line.startsWith("diff ")) isInHunk = false;
      else if (line.startsWith("@@ ")) isInHunk = true;
      else if (isInHunk) hash?.update(`${line}\n`, "latin1");
      else if (line.startsWith("index ")) {
        hash = createHash("sha256");
        hashes.set(line.split(" ")[1] ?? "", hash);
      }
    }
  }
  const kept = Buffer.concat(start);
  // Every line of a hunk has a prefix. The last file of a part may be incomplete.
  const files = kept.toString("latin1").split(/(?<=\n)(?=diff )/);
  for (const file of kept.length < bytes ? files.slice(0, -1) : files) {
    const ids = /\nindex (\w+\.\.\w+).*\n--- /.exec(file)?.[1];
    if (ids !== undefined) patches.set(ids + git.identity, Buffer.from(file, "latin1"));
  }
  return new Map([...hashes].map(([ids, each]) => [ids, each.digest("base64")]));
}

/** Returns the patch of two versions of a file if `fingerprintedFiles` has recently read it. */
export function knownPatch(git: Git, before: TreeFile, after: TreeFile): Buffer | undefined {
  return patches.get(`${before.id}..${after.id}${git.identity}`);
}

export function changeTotals(files: readonly ChangedFile[]): ChangeTotals {
  const sum = (key: "additions" | "deletions") => files.reduce((total, file) => total + file[key], 0);
  return { files: files.length, additions: sum("additions"), deletions: sum("deletions") };
}

/** Streams the difference of two trees as a patch for `git apply`. */
export function streamPatch(git: Git, from: string, to: string, signal: AbortSignal, ignoreWhitespace = false): AsyncIterable<Uint8Array> {
  const options = ["--patch", "--binary", "--full-index", "--find-renames", ...(ignoreWhitespace ? [IGNORE_WHITESPACE] : [])];
  return streamOutput(git.with(PLAIN), [...DIFF_TREE, ...options, from, to], { signal });
}

/** Streams the output of a command, which starts with the first read and is stopped if the reader leaves. @throws GitError if it fails */
export async function* streamOutput(git: Git, args: readonly string[], call: Parameters<Git["read"]>[1]): AsyncIterable<Uint8Array> {
  const pieces = new PassThrough();
  const stop = new AbortController();
  const signal = call.signal === undefined ? stop.signal : AbortSignal.any([call.signal, stop.signal]);
  const copy = (output: NodeJS.ReadableStream) => pipeline(output, pieces, { end: false, signal });
  git
    .read(args, { ...call, signal }, copy)
    .then(expectSuccess)
    .then(
      () => pieces.end(),
      (error: unknown) => pieces.destroy(stop.signal.aborted ? undefined : (error as Error)),
    );
  try {
    yield* pieces;
  } finally {
    stop.abort();
  }
}

/** Parses `:MODE MODE ID ID STATUS`. */
function parseHeader(header: Buffer): Pick<TreeChange, "before" | "after"> & { readonly isRename: boolean } {
  const [oldMode = "", mode = "", oldId = "", id = "", status = ""] = header.toString().slice(1).split(" ");
  return {
    before: status === "A" ? null : { mode: oldMode, id: oldId },
    after: status === "D" ? null : { mode, id },
    isRename: status.startsWith("R"),
  };
}

/** Reads the records of `--raw`, and those of `--numstat` that follow in the same order. `ids` is `OLD..NEW`, as in a patch. */
async function listFiles(git: Git, from: string, to: string): Promise<{ file: ChangedFile; ids: string }[]> {
  const output = await objectOutput(git.with(PLAIN), [...DIFF_TREE, "-z", "--raw", "--numstat", "--find-renames", from, to], [from, to]);
  const fields = splitBytes(output, "\0");
  let at = 0;
  const next = () => fields[at++] ?? Buffer.alloc(0);
  const named: (Omit<ChangedFile, "additions" | "deletions" | "binary"> & { ids: string })[] = [];
  while (fields[at]?.[0] === ":".charCodeAt(0)) {
    const { before, after, isRename } = parseHeader(next());
    const [oldMode, newMode] = [before, after].map((file) => (file === null ? undefined : (MODES[file.mode] ?? "file")));
    const mode = newMode ?? oldMode ?? "file";
    named.push({
      ids: `${before?.id}..${after?.id}`,
      ...(isRename ? { oldPath: decodePath(next()) } : {}),
      path: decodePath(next()),
      change: isRename ? "renamed" : before === null ? "created" : after === null ? "deleted" : "modified",
      mode,
      ...(oldMode === undefined || oldMode === mode ? {} : { oldMode }),
    });
  }
  const files = named.map(({ ids, ...file }) => {
    const [added = "", deleted = ""] = next().toString().split("\t");
    if (file.change === "renamed") at += 2;
    const binary = added === "-";
    return { ids, file: { ...file, additions: binary ? 0 : Number(added), deletions: binary ? 0 : Number(deleted), binary } };
  });
  return files.sort((one, other) => (one.file.path < other.file.path ? -1 : 1));
}

/** Returns the objects that the changed paths have afterwards. Pure. */
export function objectsAfter(changes: readonly TreeChange[]): string[] {
  return changes.flatMap(({ after }) => after?.id ?? []);
}
