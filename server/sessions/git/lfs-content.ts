import { createHash, randomUUID } from "node:crypto";
import { createWriteStream, existsSync } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { namesIn } from "../../core/util/missing-files.ts";
import { openContent } from "../../files/workspace/version-blobs.ts";
import { copyToWorkspace, statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import type { CheckpointStore } from "./checkpoint-store.ts";
import type { Git } from "./git.ts";

/** Folder of a store with the content of LFS pointers that the mirror lacked, by hash. */
const STORED_CONTENT = "objects/lfs";
const CONTENT = ".git/lfs/objects";
const MAX_POINTER_BYTES = 1024;
/** A pointer in the output of `cat-file --batch`. */
const POINTER = /^[0-9a-f]{40} blob \d+\nversion https:\/\/git-lfs\.github\.com\/spec\/v1\n(?:ext-.*\n)*oid sha256:([0-9a-f]{64})$/gm;

/** Copies the content of the LFS pointers among some objects of a workspace to its store. */
export async function storeLfsContent(
  git: Git,
  workspace: string,
  store: CheckpointStore,
  objects: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  if ((await statWorkspaceEntry(workspace, CONTENT)) === null) return;
  for (const hash of await pointersAmong(git, objects, signal)) {
    signal.throwIfAborted();
    const target = join(store.path, STORED_CONTENT, hash);
    if (!existsSync(target)) await copyVerified(workspace, contentPath(hash), target, hash);
  }
}

/** Gives a workspace the LFS content of its store. Returns false if that has none. */
export async function restoreLfsContent(workspace: string, store: CheckpointStore, signal: AbortSignal): Promise<boolean> {
  const hashes = (await namesIn(join(store.path, STORED_CONTENT))).filter((name) => new RegExp(SCALARS.ContentHash.pattern).test(name));
  for (const hash of hashes) {
    signal.throwIfAborted();
    if ((await statWorkspaceEntry(workspace, contentPath(hash))) !== null) continue;
    await copyToWorkspace(workspace, contentPath(hash), join(store.path, STORED_CONTENT, hash));
  }
  return hashes.length > 0;
}

function contentPath(hash: string): string {
  return `${CONTENT}/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}`;
}

export async function pointersAmong(git: Git, objects: readonly string[], signal?: AbortSignal): Promise<Set<string>> {
  const sizes = await git.text(["cat-file", "--batch-check"], { input: `${objects.join("\n")}\n`, signal });
  const small = [...sizes.matchAll(/^(\w+) blob (\d+)$/gm)].filter(([, , size]) => Number(size) < MAX_POINTER_BYTES);
  const contents = await git.text(["cat-file", "--batch"], { input: small.map(([, id]) => `${id}\n`).join(""), signal });
  return new Set([...contents.matchAll(POINTER)].map(([, hash = ""]) => hash));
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
