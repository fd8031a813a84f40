import { createHash, randomUUID } from "node:crypto";
import { createWriteStream, existsSync } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { isHash } from "../../core/storage/data-folder/content-hash.ts";
import { namesIn } from "../../core/util/files.ts";
import { openContent } from "../../files/workspace/versions/version-blobs.ts";
import { copyToWorkspace, statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { type CheckpointStore, STORED_LFS_CONTENT } from "./checkpoint-store.ts";
import { type Git, GitError } from "./git.ts";
import { objectHeaders, readObjects } from "./read-objects.ts";

const CONTENT = ".git/lfs/objects";
const MAX_POINTER_BYTES = 1024;
const POINTER = /^version https:\/\/git-lfs\.github\.com\/spec\/v1\n(?:ext-.*\n)*oid sha256:([0-9a-f]{64})(?:\n|$)/;

export async function hasLfsContent(workspace: string): Promise<boolean> {
  return (await statWorkspaceEntry(workspace, CONTENT)) !== null;
}

/** Copies the content of the LFS pointers among some objects of a workspace to its store. @throws GitError if it is too large */
export async function storeLfsContent(
  git: Git,
  workspace: string,
  store: CheckpointStore,
  objects: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  if (!(await hasLfsContent(workspace))) return;
  const targetOf = (hash: string) => join(store.path, STORED_LFS_CONTENT, hash);
  const hashes = [...(await pointersAmong(git, objects, signal))].filter((hash) => !existsSync(targetOf(hash)));
  let bytes = 0;
  for (const hash of hashes) bytes += (await statWorkspaceEntry(workspace, contentPath(hash)))?.size ?? 0;
  if (bytes > LIMITS.checkpointBytes) {
    throw new GitError(`The new content in Git LFS has ${bytes} bytes. The maximum for a checkpoint is ${LIMITS.checkpointBytes}.`);
  }
  for (const hash of hashes) {
    signal.throwIfAborted();
    await copyVerified(workspace, contentPath(hash), targetOf(hash), hash);
  }
}

/** Lists the hashes of the LFS content in the folder of a store. */
export async function storedLfsHashes(storePath: string): Promise<string[]> {
  return (await namesIn(join(storePath, STORED_LFS_CONTENT))).filter((name) => isHash(name)).sort();
}

/** Gives a workspace the LFS content of its store. Returns false if that has none. */
export async function restoreLfsContent(workspace: string, store: CheckpointStore, signal: AbortSignal): Promise<boolean> {
  const hashes = await storedLfsHashes(store.path);
  for (const hash of hashes) {
    signal.throwIfAborted();
    if ((await statWorkspaceEntry(workspace, contentPath(hash))) !== null) continue;
    await copyToWorkspace(workspace, contentPath(hash), join(store.path, STORED_LFS_CONTENT, hash));
  }
  return hashes.length > 0;
}

/** Returns the path at which a workspace has the content of an LFS pointer. */
export function contentPath(hash: string): string {
  return `${CONTENT}/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}`;
}

export async function pointersAmong(git: Git, objects: readonly string[], signal?: AbortSignal): Promise<Set<string>> {
  return new Set((await pointersById(git, objects, signal)).values());
}

/** Returns the hashes of the content that the LFS pointers among some objects stand for, by the IDs of the pointers. */
export async function pointersById(git: Git, objects: readonly string[], signal?: AbortSignal): Promise<Map<string, string>> {
  const small = (await objectHeaders(git, objects, signal)).flatMap(({ id, type, size }) =>
    type === "blob" && size < MAX_POINTER_BYTES ? [id] : [],
  );
  const contents = await readObjects(git, small, signal);
  const hashes = [...contents].map(([id, content]) => [id, POINTER.exec(content.toString("latin1"))?.[1] ?? ""] as const);
  return new Map(hashes.filter(([, hash]) => hash !== ""));
}

/** Returns false if the workspace has no file with this hash at the path. */
export async function copyVerified(workspace: string, path: string, target: string, hash: string): Promise<boolean> {
  const file = await openContent(workspace, path, { follows: "none" });
  if (file === null) return false;
  const temporary = `${target}-${randomUUID()}`;
  const digest = createHash("sha256");
  async function* hashed(pieces: AsyncIterable<Buffer>) {
    for await (const piece of pieces) {
      digest.update(piece);
      yield piece;
    }
  }
  try {
    await mkdir(dirname(target), { recursive: true });
    await pipeline(hashed(file.pieces()), createWriteStream(temporary, { flush: true }));
    if (digest.digest("hex") !== hash) return false;
    await rename(temporary, target);
    return true;
  } finally {
    await Promise.all([file.close(), rm(temporary, { force: true })]);
  }
}
