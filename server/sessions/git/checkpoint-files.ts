import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { FileMode } from "../../../generated/gateway/types.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { withTemporaryPath } from "../../core/storage/data-folder/temporary-path.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import type { CheckpointReading, CheckpointSource, TreeDifference, TreeFile } from "../../files/workspace/versions/checkpoint-source.ts";
import { type Content, type StoredObjects, type Version, VersionBlobs } from "../../files/workspace/versions/version-blobs.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { foldersAbove } from "../../files/workspace/workspace-path.ts";
import type { TakenCheckpoint } from "./checkpoint.ts";
import { STORED_LFS_CONTENT } from "./checkpoint-store.ts";
import { Git, splitBytes } from "./git.ts";
import { rawDifference } from "./git-cache.ts";
import { contentPath, copyVerified } from "./lfs-content.ts";
import { streamObjects } from "./read-objects.ts";

const MODES: Readonly<Record<string, FileMode>> = { "100644": "file", "100755": "executable", "120000": "link" };
const SUBMODULE = "160000";
/** Maximum number of paths in the arguments of a command. For more, the whole tree is listed. */
const MAX_ARGUMENTS = 100;
/** Number of bytes at the start of an object that are examined for attributes or an LFS pointer. */
const HEAD_BYTES = 1024 * 1024;
/** Attributes with which git writes other bytes than those of the object. */
const CONVERTS = /eol=crlf|\bident\b|working-tree-encoding/;
const LFS_POINTER = /^version https:\/\/git-lfs\.github\.com\/spec\/v1\noid sha256:([0-9a-f]{64})\nsize (\d+)\n$/;

/** Returns the stored file versions of a session. */
export function versionBlobs(layout: Layout, sessionId: string): VersionBlobs {
  return new VersionBlobs(layout, sessionId, new CheckpointFiles(layout, sessionId));
}

/** Returns what file versions need of a checkpoint. Pure. */
export function readingOf(checkpoint: TakenCheckpoint | null): CheckpointReading | null {
  if (checkpoint === null) return null;
  const { tree, ignored, skipped, touched } = checkpoint;
  return { tree, outside: [...ignored, ...skipped.map(({ path }) => path)], touched };
}

/** Reads the files of checkpoints from the store of a session, for its file versions. All methods throw a `GitError` if git fails. */
export class CheckpointFiles implements CheckpointSource {
  readonly #layout: Layout;
  readonly #sessionId: string;
  /** The result of `submodules`, and the newest tree for which it is known to hold. */
  #submodules: { tree: string; paths: readonly string[] } | undefined;

  constructor(layout: Layout, sessionId: string) {
    this.#layout = layout;
    this.#sessionId = sessionId;
  }

  async differences(before: string, after: string): Promise<Map<string, TreeDifference>> {
    const differences = new Map<string, TreeDifference>();
    if (before === after) return differences;
    const plain = await rawDifference(this.#git, before, after);
    // Only a new file can be moved or copied. The threshold is low, so that a small file which was moved and then edited is recognized.
    const output = plain.includes(" A\0") ? await rawDifference(this.#git, before, after, "--find-copies=10%") : plain;
    const fields = splitBytes(output, "\0").values();
    const set = (path: Buffer | undefined, difference: TreeDifference) => {
      if (path !== undefined && isUtf8(path)) differences.set(path.toString(), difference);
    };
    let hasSameSubmodules = true;
    for (const header of fields) {
      await yieldIfBusy();
      const [oldMode, newMode, oldObject, newObject, status = ""] = header.toString("latin1", 1).split(" ");
      const [old, now] = [treeFile(oldMode, oldObject), treeFile(newMode, newObject)];
      hasSameSubmodules &&= oldMode !== SUBMODULE && newMode !== SUBMODULE;
      const path = fields.next().value;
      if (!/^[RC]/.test(status)) set(path, { before: old, after: now, isMoved: false });
      else set(fields.next().value, { before: undefined, after: now, isMoved: status.startsWith("R") || status === "C100" });
      if (status.startsWith("R")) set(path, { before: old, after: undefined, isMoved: false });
    }
    if (hasSameSubmodules && this.#submodules?.tree === before) this.#submodules.tree = after;
    return differences;
  }

  async files(tree: string, paths?: readonly string[]): Promise<Map<string, TreeFile & { size: number }>> {
    const files = new Map<string, TreeFile & { size: number }>();
    if (paths?.length === 0) return files;
    const named = paths === undefined || paths.length > MAX_ARGUMENTS ? [] : paths;
    for await (const { path, mode, object, size } of this.#entries(["-l", tree, "--", ...named])) {
      const file = treeFile(mode, object);
      if (file !== undefined) files.set(path, { ...file, size });
    }
    return files;
  }

  async submodules(tree: string): Promise<readonly string[]> {
    if (this.#submodules?.tree === tree) return this.#submodules.paths;
    const paths: string[] = [];
    for await (const { path, mode } of this.#entries(["-d", tree])) if (mode === SUBMODULE) paths.push(path);
    this.#submodules = { tree, paths };
    return paths;
  }

  async versions(
    tree: string,
    files: ReadonlyMap<string, TreeFile>,
    workspace: string,
    blobs: VersionBlobs,
  ): Promise<Map<string, Version>> {
    if (files.size === 0) return new Map();
    const entries = [...files];
    const attributes = attributeFiles(files.keys()).map((path) => `${tree}:${path}`);
    const versions = new Map<string, Version>();
    const references: [string, string][] = [];
    let converts = false;
    await this.read([...entries.map(([, { object }]) => object), ...attributes], async (index, pieces, size) => {
      const { hash, head } = await digest(pieces);
      const [path, file] = entries[index] ?? [];
      if (path === undefined || file === undefined) {
        converts ||= CONVERTS.test(head);
        return;
      }
      const content = await lfsContent(head, workspace, blobs);
      versions.set(path, { ...(content ?? { size, hash }), mode: file.mode });
      if (content === null && size <= LIMITS.iterationBytes) references.push([hash, file.object]);
    });
    await blobs.refer(references);
    const plain = new Set(references.map(([hash]) => hash));
    const convertible = [...versions].filter(([, { hash, mode }]) => converts && mode !== "link" && plain.has(hash));
    for (const [path, version] of await this.#checkOut(tree, new Map(convertible), blobs)) versions.set(path, version);
    return versions;
  }

  add(bytes: Buffer): Promise<string> {
    return this.#git.text(["hash-object", "-w", "--no-filters", "--stdin"], { input: bytes });
  }

  read(...request: Parameters<StoredObjects["read"]>): Promise<void> {
    return streamObjects(this.#git, ...request);
  }

  lfsFile(hash: string): string {
    return join(this.#store, STORED_LFS_CONTENT, hash);
  }

  get #store(): string {
    return this.#layout.checkpoints(this.#sessionId);
  }

  get #git(): Git {
    return Git.outside(this.#store, { GIT_DIR: this.#store });
  }

  async *#entries(args: readonly string[]): AsyncGenerator<{ path: string; mode: string; object: string; size: number }> {
    for (const entry of splitBytes(await this.#git.bytes(["--literal-pathspecs", "ls-tree", "-r", "-z", ...args]), "\0")) {
      await yieldIfBusy();
      const tab = entry.indexOf("\t");
      const [mode = "", , object = "", size] = entry.toString("latin1", 0, tab).split(/ +/);
      if (isUtf8(entry)) yield { path: entry.toString("utf8", tab + 1), mode, object, size: Number(size) };
    }
  }

  /** Returns the versions of files with the conversions that the attributes of their tree demand. The store defines no filters. */
  async #checkOut(tree: string, unconverted: ReadonlyMap<string, Version>, blobs: VersionBlobs): Promise<Map<string, Version>> {
    const versions = new Map<string, Version>();
    if (unconverted.size === 0) return versions;
    return withTemporaryPath(this.#layout, async (folder) => {
      const workTree = join(folder, "files");
      await mkdir(workTree, { recursive: true });
      const git = Git.outside(workTree, { GIT_DIR: this.#store, GIT_WORK_TREE: workTree, GIT_INDEX_FILE: join(folder, "index") });
      await git.bytes(["read-tree", tree]);
      // A file that git cannot convert keeps the bytes of its object.
      await git.run(["checkout-index", "-z", "--stdin"], { input: [...unconverted.keys()].map((path) => `${path}\0`).join("") });
      for (const [path, { hash }] of unconverted) {
        const version = await blobs.keepFile(workTree, path, { last: hash, object: undefined });
        if (version !== null) versions.set(path, version);
      }
      return versions;
    });
  }
}

function treeFile(gitMode = "", object = ""): TreeFile | undefined {
  const mode = MODES[gitMode];
  return mode && { object, mode };
}

/** Returns the paths of the `.gitattributes` that would apply to some files, except those that a line cannot name. Pure. */
function attributeFiles(paths: Iterable<string>): string[] {
  const folders = [...foldersAbove(paths)].filter((folder) => !folder.includes("\n"));
  return [".gitattributes", ...folders.map((folder) => `${folder}/.gitattributes`)];
}

/** Returns the SHA-256 hash of a content, and its start as text. */
async function digest(pieces: AsyncIterable<Buffer>): Promise<{ hash: string; head: string }> {
  const hash = createHash("sha256");
  let head = "";
  for await (const piece of pieces) {
    hash.update(piece);
    if (head.length < HEAD_BYTES) head += piece.toString("latin1");
  }
  return { hash: hash.digest("hex"), head };
}

/** Stores the content that an LFS pointer stands for. Returns null for other text, and if the workspace can only have had the pointer. */
async function lfsContent(text: string, workspace: string, blobs: VersionBlobs): Promise<Content | null> {
  const [, hash, size] = LFS_POINTER.exec(text) ?? [];
  if (hash === undefined) return null;
  const content = { size: Number(size), hash };
  if (await blobs.shareLfsContent(hash)) return content;
  if ((await statWorkspaceEntry(workspace, contentPath(hash)))?.size !== content.size) return null;
  if (content.size <= LIMITS.iterationBytes) await copyVerified(workspace, contentPath(hash), blobs.fileOf(hash), hash);
  return content;
}
