import { realpathSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { namesIn, readIfExists, syncPath } from "../../core/util/files.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";
import { type Checkpoint, decodeCheckpoint, OBJECT_ID } from "./checkpoint.ts";
import { expectSuccess, Git, GitError, joinRecords, returnGitError, splitBytes, splitRecords } from "./git.ts";
import { rawDifference } from "./git-cache.ts";
import { DEFAULT_RULES, type MergeRules } from "./merge-rules.ts";

/** File of a workspace that names the repository from which it borrows objects. See `alternatesLine`. */
export const ALTERNATES = ".git/objects/info/alternates";
/** Folder of a store with the content of LFS pointers that the mirror lacked, by hash. */
export const STORED_LFS_CONTENT = "objects/lfs";
/** Selects the store of a session in `SessionFiles.read`. */
export const ONLY_CHECKPOINTS = ["checkpoints"];
const CONFIG = `[core]
	repositoryformatversion = 0
	bare = true
	fsync = objects,derived-metadata,reference
[gc]
	auto = 0
`;
/** Flaws of old commits and trees that are harmless, and that public repositories have. */
const TOLERATED = [
  "badDate",
  "badDateOverflow",
  "badEmail",
  "badFilemode",
  "badName",
  "badTimezone",
  "missingEmail",
  "missingNameBeforeEmail",
  "missingSpaceBeforeDate",
  "missingSpaceBeforeEmail",
  "zeroPaddedDate",
  "zeroPaddedFilemode",
];
/** Number of packs at which they are combined. Each one slows down every command. */
const MAX_PACKS = 64;
/** Maximum size of the index of a pack that is read without git. */
const MAX_INDEX_BYTES = 1024 * 1024;

/** A bare repository with the checkpoints of a session, as `refs/checkpoints/ID`. It borrows from the mirror, if there is one. */
export class CheckpointStore {
  readonly path: string;
  /** Git on the store, outside of any sandbox. */
  readonly git: Git;
  readonly mergeRules: () => Promise<MergeRules>;

  private constructor(path: string, mergeRules: () => Promise<MergeRules>) {
    this.mergeRules = mergeRules;
    this.path = path;
    this.git = Git.outside(path, { GIT_DIR: path });
  }

  /**
   * Opens a store, and creates it if necessary. Do not call it twice at a time for one store. Fails with ENOENT if the folder above
   * it is missing, so that the folder of a deleted session is not created again.
   *
   * @param mirror null if there is none yet
   */
  static async open(path: string, mirror: string | null, mergeRules = async () => DEFAULT_RULES): Promise<CheckpointStore> {
    if ((await readIfExists(join(path, "HEAD"))) === null) {
      for (const folder of [".", "objects", "objects/info", "objects/pack", "refs"]) await makeFolder(join(path, folder));
      await replaceFile(join(path, "config"), CONFIG);
      await replaceFile(join(path, "HEAD"), "ref: refs/heads/none\n");
    }
    if (mirror !== null) {
      const [file, line] = [join(path, "objects/info/alternates"), alternatesLine(path, mirror)];
      if ((await readIfExists(file)) !== line) {
        await makeFolder(join(path, "objects/info"));
        await replaceFile(file, line);
      }
    }
    return new CheckpointStore(path, mergeRules);
  }

  /** Returns null if the store has no such checkpoint. */
  async read(id: string): Promise<Checkpoint | null> {
    if (!OBJECT_ID.test(id)) return null;
    const { exitCode, output } = await this.git.run(["cat-file", "commit", `refs/checkpoints/${id}`]);
    return exitCode === 0 ? decodeCheckpoint(id, output.toString()) : null;
  }

  /** Returns the paths in which two trees differ, up to `changedPathsBytes`. Returns none if git cannot compare them. */
  async changedPaths(before: string, after: string, signal: AbortSignal): Promise<string[]> {
    if (before === after) return [];
    const output = await untilAborted(rawDifference(this.git, before, after), signal).catch(returnGitError);
    if (output instanceof GitError) return [];
    // A header precedes each path.
    const paths = splitBytes(output, "\0").filter((_, index) => index % 2 === 1);
    return splitRecords(joinRecords(paths).subarray(0, LIMITS.changedPathsBytes));
  }

  /** Adds a pack after checking it strictly, and keeps these checkpoints durably. @throws GitError */
  async receive(pack: AsyncIterable<Uint8Array>, checkpoints: readonly string[], signal?: AbortSignal): Promise<void> {
    const strict = `--strict=${TOLERATED.map((flaw) => `${flaw}=ignore`).join(",")}`;
    const exit = await this.git.run(["index-pack", "--stdin", strict, `--max-input-size=${LIMITS.checkpointBytes}`], {
      input: pack,
      signal,
    });
    expectSuccess(exit, "The repository has objects that cannot be stored.");
    // Git syncs files, but not the folders that have their names.
    await syncPath(join(this.path, "objects/pack"));
    const name = `objects/pack/pack-${exit.output.toString("latin1", "pack\t".length).trim()}.idx`;
    const index = checkpoints.length === 0 ? null : await readInside(this.path, name, MAX_INDEX_BYTES);
    for (const id of checkpoints) {
      // The pack can come from a sandbox, and lack the commit. Git then checks that the store has it.
      if (index === null || !packHas(index, id)) return this.keep(checkpoints, signal);
      const ref = join(this.path, "refs/checkpoints", id);
      await makeFolder(dirname(ref));
      // Git would take a temporary file with any other ending for a ref.
      await replaceFile(ref, `${id}\n`, `${ref}.lock`);
      await syncPath(dirname(ref));
    }
  }

  /** Makes checkpoints durable whose objects the store has. Do not call it twice at a time. @throws GitError */
  async keep(checkpoints: readonly string[], signal?: AbortSignal): Promise<void> {
    const input = [...new Set(checkpoints)].map((id) => `update refs/checkpoints/${id} ${id}\n`).join("");
    if ((await this.git.run(["update-ref", "--stdin"], { input, signal })).exitCode !== 0) {
      // Equal states have equal IDs, so the lock of a git that was killed would fail each checkpoint until a file changes.
      await this.#remove("refs/checkpoints", /\.lock$/);
      await this.git.bytes(["update-ref", "--stdin"], { input, signal });
    }
    await syncPath(join(this.path, "refs/checkpoints"));
  }

  /** Removes incomplete files, and combines the packs if there are many. No object is lost. Nothing else may add content meanwhile. */
  async compact(signal: AbortSignal): Promise<void> {
    await this.#remove("objects/pack", /^\.?tmp[_-]/);
    await this.#remove(STORED_LFS_CONTENT, /^[0-9a-f]{64}-/);
    if ((await namesIn(join(this.path, "objects/pack"))).filter((name) => name.endsWith(".pack")).length < MAX_PACKS) return;
    await this.git.bytes(["repack", "-a", "-d", "-q", "-n", "--local", "--keep-unreachable", "--no-write-bitmap-index"], { signal });
    await this.#remove(".", /^packed-refs\.(lock|new)$/);
    await this.git.bytes(["pack-refs", "--all"], { signal });
  }

  async #remove(folder: string, names: RegExp): Promise<void> {
    for (const name of await namesIn(join(this.path, folder)))
      if (names.test(name)) await rm(join(this.path, folder, name), { force: true });
  }
}

/**
 * Returns the content of `objects/info/alternates` by which a repository borrows. It is relative, so that the data folder can move, unless
 * a symlink lies between the two: git resolves it from the real folder, which is another one in a sandbox.
 */
export function alternatesLine(gitFolder: string, mirror: string): string {
  const isDirect = relative(realPathOf(gitFolder), realPathOf(mirror)) === relative(gitFolder, mirror);
  return `${isDirect ? relative(join(gitFolder, "objects"), join(mirror, "objects")) : resolve(mirror, "objects")}\n`;
}

/** Whether the index of a pack lists an object. The IDs follow a header that ends with their number: see gitformat-pack(5). Pure. */
function packHas(index: Buffer, id: string): boolean {
  const [start, idBytes] = [1032, 20];
  const at = index.subarray(start, start + idBytes * index.readUInt32BE(start - 4)).indexOf(id, 0, "hex");
  return at % idBytes === 0;
}

/** Creates a folder unless it exists, but not its parent. */
async function makeFolder(path: string): Promise<void> {
  await mkdir(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "EEXIST") throw error;
  });
}

/** Resolves the symlinks in the part of a path that exists. */
function realPathOf(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return dirname(path) === path ? path : join(realPathOf(dirname(path)), basename(path));
  }
}
