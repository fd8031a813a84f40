import { createHash, randomUUID } from "node:crypto";
import { createWriteStream, existsSync } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { openContent } from "../../../files/workspace/version-blobs.ts";
import type { Git } from "../../../sessions/git/git.ts";
import { filtersOf } from "./new-filters.ts";
import type { Staging } from "./staging.ts";

const MAX_POINTER_BYTES = 1024;
/** A pointer in the output of `cat-file --batch`. */
const POINTER = /^[0-9a-f]{40} blob \d+\nversion https:\/\/git-lfs\.github\.com\/spec\/v1\n(?:ext-.*\n)*oid sha256:([0-9a-f]{64})$/gm;

/**
 * Copies the content of the LFS pointers among some objects from the workspace to the folder, unless the user's git lacks LFS.
 *
 * @param isRequired whether the files are about to be checked out, which would fail halfway without their content
 * @throws GatewayError INVALID_STATE if required content is missing
 */
export async function copyLfsContent(staging: Staging, objects: readonly string[], isRequired: boolean): Promise<void> {
  const { git, bare, commonDir, workspace } = staging;
  if (objects.length === 0 || !(await filtersOf(git)).has("lfs")) return;
  const storage = resolve(commonDir, await git.text(["config", "--default=lfs", "--get", "lfs.storage"]));
  for (const hash of await pointersAmong(bare, objects)) {
    const path = `objects/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}`;
    const target = join(storage, path);
    if (existsSync(target) || (await copyVerified(workspace, `.git/lfs/${path}`, target, hash)) || !isRequired) continue;
    const advice = "Run git lfs fetch in the folder, or ask the agent to add the file again.";
    throw new GatewayError("INVALID_STATE", `The content of the LFS object ${hash.slice(0, 12)} is missing. ${advice}`);
  }
}

export async function pointersAmong(git: Git, objects: readonly string[]): Promise<Set<string>> {
  const sizes = await git.text(["cat-file", "--batch-check"], { input: `${objects.join("\n")}\n` });
  const small = [...sizes.matchAll(/^(\w+) blob (\d+)$/gm)].filter(([, , size]) => Number(size) < MAX_POINTER_BYTES);
  const contents = await git.text(["cat-file", "--batch"], { input: small.map(([, id]) => `${id}\n`).join("") });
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
