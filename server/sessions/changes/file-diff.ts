import { isUtf8 } from "node:buffer";
import { LRUCache } from "lru-cache";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DiffHunk, FileDiff } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { pauseIfLarge, yieldIfBusy } from "../../core/util/time-slice.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";
import { decodeLines, type Git, GitError } from "../git/git.ts";
import { streamObjects } from "../git/read-objects.ts";
import { IGNORE_WHITESPACE, knownPatch, SUBMODULE, type TreeChange, type TreeFile } from "./tree-diff.ts";

/** Git treats a file as binary if it has a NUL among this many first bytes. */
export const SNIFFED_BYTES = 8000;
const PIECE_BYTES = 64 * 1024;
const LINE_FEED = 0x0a;
/** Limits on the changes whose versions are read together. */
const MAX_BATCH_FILES = 30;
const MAX_BATCH_BYTES = 1024 * 1024;
const HUNK_HEADER = /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@/;

/** Content of a version of a file. Of one that is too large, only the first bytes. */
interface Version {
  readonly bytes: Buffer;
  readonly isTooLarge: boolean;
}

/** The results of `readSmallVersions`, by repository and objects. A review requests the diffs of its files at once. */
const batches = new LRUCache<string, Promise<Map<string, Version>>>({ max: 4, ttl: 10_000, ttlAutopurge: true });

/** The paths of a file after and before a change. They differ if it was renamed. */
export interface DiffPaths {
  readonly path: string;
  readonly oldPath?: string | undefined;
}

/** Normalizes the paths of a request. @throws GatewayError as `normalizePath` */
export function diffPaths({ path, oldPath = path }: DiffPaths): DiffPaths {
  return { path: normalizePath(path), oldPath: normalizePath(oldPath) };
}

/** Compares one of the files that differ between two trees. @throws GatewayError FILE_NOT_FOUND if it is not among them */
export async function pathDiff(
  git: Git,
  changes: readonly TreeChange[],
  { path, oldPath = path }: DiffPaths,
  ignoreWhitespace = false,
): Promise<FileDiff> {
  const [newer, older] = [path, oldPath].map((wanted) => changes.find((change) => change.path === wanted));
  if (newer === undefined || older === undefined) {
    throw new GatewayError("FILE_NOT_FOUND", "No file with this path differs between the two trees.");
  }
  const known = changes.length > MAX_BATCH_FILES ? undefined : await readSmallVersions(git, changes);
  return fileDiff(git, older.before, newer.after, ignoreWhitespace, known);
}

/** Compares two versions of a file. Null stands for a file that does not exist. @param known versions that were already read, by ID */
export async function fileDiff(
  git: Git,
  before: TreeFile | null,
  after: TreeFile | null,
  ignoreWhitespace = false,
  known?: ReadonlyMap<string, Version>,
): Promise<FileDiff> {
  const versions = await readVersions(git, [before, after], new Map(known));
  const binary = versions.some((version) => version?.bytes.subarray(0, SNIFFED_BYTES).includes(0));
  if (versions.some((version) => version?.isTooLarge)) return { hunks: [], binary, tooLarge: true };
  if (binary) return { hunks: [], binary };
  if (versions.some((version) => version !== null && hasTooManyLines(version.bytes))) return { hunks: [], binary, tooLarge: true };
  const [oldContent, newContent] = versions.map((version) => (version === null ? undefined : decodeLines(version.bytes)));
  const options = ["--no-ext-diff", "--no-textconv", "--text", ...(ignoreWhitespace ? [IGNORE_WHITESPACE] : [])];
  const hunks =
    before === null || after === null || before.mode === SUBMODULE || after.mode === SUBMODULE
      ? replacement(oldContent ?? "", newContent ?? "")
      : await parseHunks(
          (ignoreWhitespace ? null : knownPatch(git, before, after)) ?? (await git.bytes(["diff", ...options, before.id, after.id])),
        );
  await pauseIfLarge({ length: (oldContent?.length ?? 0) + (newContent?.length ?? 0) });
  const assumedEncoding = versions.every((version) => version === null || isUtf8(version.bytes)) ? undefined : ("ISO-8859-1" as const);
  return { hunks, binary, ...omitUndefined({ assumedEncoding, oldContent, newContent }) };
}

function hasTooManyLines(bytes: Buffer): boolean {
  let start = 0;
  for (let line = 0; line < LIMITS.diffLines; line++) {
    start = bytes.indexOf(LINE_FEED, start) + 1;
    if (start === 0) return false;
  }
  return start < bytes.length;
}

/** Reads the versions of all changes with one command. Stops before the one that exceeds `MAX_BATCH_BYTES` in total. Never rejects. */
function readSmallVersions(git: Git, changes: readonly TreeChange[]): Promise<ReadonlyMap<string, Version>> {
  const ids = changes
    .flatMap(({ before, after }) => [before, after])
    .flatMap((file) => (file === null || file.mode === SUBMODULE ? [] : file.id));
  const key = [git.identity, ...ids].join();
  const known = batches.get(key);
  if (known !== undefined) return known;
  const read = new Map<string, Version>();
  let bytes = 0;
  const reading = streamObjects(git, ids, async (index, content, size) => {
    bytes += size;
    if (bytes > MAX_BATCH_BYTES) throw new GitError("The files are too large.");
    read.set(ids[index] ?? "", { bytes: Buffer.concat(await Array.fromAsync(content)), isTooLarge: false });
  });
  // `readVersions` reads the rest, and reports a failure.
  const batch = reading.catch(() => undefined).then(() => read);
  batches.set(key, batch);
  return batch;
}

/** Reads the versions that `read` lacks with one command. Stops it within a version that is too large, and starts another one for the rest. */
async function readVersions(git: Git, files: readonly (TreeFile | null)[], read: Map<string, Version>): Promise<(Version | null)[]> {
  const ids = files.flatMap((file) => (file === null || file.mode === SUBMODULE || read.has(file.id) ? [] : file.id));
  try {
    await streamObjects(git, ids, async (index, content, size) => {
      const [pieces, isTooLarge] = [[] as Buffer[], size > LIMITS.fileBytes];
      for await (const piece of content) {
        pieces.push(piece);
        if (isTooLarge && Buffer.concat(pieces).length >= SNIFFED_BYTES) break;
      }
      read.set(ids[index] ?? "", { bytes: Buffer.concat(pieces), isTooLarge });
      if (isTooLarge) throw new GitError("The file is too large.");
    });
  } catch (error) {
    if (ids.some((id) => read.get(id)?.isTooLarge)) return readVersions(git, files, read);
    throw error;
  }
  return files.map((file) => {
    if (file?.mode === SUBMODULE) return { bytes: Buffer.from(`Subproject commit ${file.id}\n`), isTooLarge: false };
    const version = file && read.get(file.id);
    if (version === undefined) throw new GitError("The objects of the repository cannot be read.");
    return version;
  });
}

/** Parses the unified diff of one file, and lets other work run. */
async function parseHunks(diff: Buffer): Promise<DiffHunk[]> {
  const hunks: DiffHunk[] = [];
  for (let start = 0, end = 0; start < diff.length; start = end) {
    await yieldIfBusy();
    end = diff.indexOf(LINE_FEED, start + PIECE_BYTES) + 1 || diff.length;
    addLines(hunks, decodeLines(diff.subarray(start, end)));
  }
  return hunks;
}

function addLines(hunks: DiffHunk[], lines: string): void {
  for (const line of lines.split("\n")) {
    const header = HUNK_HEADER.exec(line);
    if (header !== null) {
      const number = (group: number) => Number(header[group] ?? 1);
      hunks.push({ oldStart: number(1), oldLines: number(2), newStart: number(3), newLines: number(4), lines: [] });
    } else if (line !== "") hunks.at(-1)?.lines.push(line);
  }
}

/** Returns the hunk that replaces all of a text. Pure. */
function replacement(before: string, after: string): DiffHunk[] {
  if (before === after) return [];
  const side = (text: string, sign: string) => {
    const lines = text === "" ? [] : text.replace(/\n$/, "").split("\n");
    const end = text === "" || text.endsWith("\n") ? [] : ["\\ No newline at end of file"];
    return { start: Math.min(lines.length, 1), count: lines.length, lines: [...lines.map((line) => sign + line), ...end] };
  };
  const [removed, added] = [side(before, "-"), side(after, "+")];
  const lines = [...removed.lines, ...added.lines];
  return [{ oldStart: removed.start, oldLines: removed.count, newStart: added.start, newLines: added.count, lines }];
}
