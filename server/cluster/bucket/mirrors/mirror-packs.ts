import { randomBytes } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { withTemporaryPath } from "../../../core/storage/data-folder/temporary-path.ts";
import type { ObjectStore } from "../../../core/storage/file-store/object-store.ts";
import { namesIn, syncPath } from "../../../core/util/files.ts";
import { ContentSummary } from "../../../files/uploads/content-summary.ts";
import { Git } from "../../../sessions/git/git.ts";

/** Folder of a tenant in the bucket. */
export const MIRRORS_FOLDER = "mirrors";
/** Number of stored packs at which some are combined. It is below the number at which a mirror combines its own. */
const MAX_PACKS = 12;
/** Git uses a pack once its index exists. */
const ENDINGS = ["pack", "idx"] as const;
const PACKS = "objects/pack";

interface StoredFile {
  /** Random, so that removing an object cannot hit an upload of the same content. */
  readonly key: string;
  readonly hash: string;
}

/** A pack of git with its index. */
export interface StoredPack extends Record<(typeof ENDINGS)[number], StoredFile> {
  /** Name of both files without the ending. */
  readonly name: string;
  readonly bytes: number;
}

/** The objects of one tenant. */
export interface PackBucket {
  readonly objects: ObjectStore;
  readonly tenantId: string;
  readonly signal?: AbortSignal | undefined;
}

/** Returns the newest packs if there are too many. Their sizes then fall geometrically, so each object is rewritten rarely. Pure. */
export function packsToCombine<Pack extends Pick<StoredPack, "bytes">>(packs: readonly Pack[]): Pack[] {
  if (packs.length < MAX_PACKS) return [];
  const bytesAfter = (index: number) => packs.slice(index + 1).reduce((sum, { bytes }) => sum + bytes, 0);
  return packs.slice(packs.findIndex(({ bytes }, index) => bytes <= bytesAfter(index) || index === MAX_PACKS - 2));
}

/** Pure. */
export function keysOf(packs: readonly StoredPack[]): string[] {
  return packs.flatMap((pack) => ENDINGS.map((ending) => pack[ending].key));
}

/** Returns the names of the complete packs of a repository. */
export async function packsIn(repository: string): Promise<string[]> {
  const files = await namesIn(join(repository, PACKS));
  return files.flatMap((file) => /^(pack-\w+)\.idx$/.exec(file)?.[1] ?? []).filter((name) => files.includes(`${name}.pack`));
}

/** Calls a function with a temporary folder that has the layout of a repository. */
export function withScratch<T>(incoming: string, use: (scratch: string) => Promise<T>): Promise<T> {
  return withTemporaryPath({ incoming }, async (scratch) => {
    for (const folder of [PACKS, "objects/info"]) await mkdir(join(scratch, folder), { recursive: true });
    return use(scratch);
  });
}

/**
 * Uploads the objects of some packs and the loose ones, whether or not a ref reaches them. Does not change the mirror.
 *
 * @param scratch receives the packs that the mirror does not have in this form
 * @param excluded packs whose objects are left out
 */
export async function uploadObjects(
  bucket: PackBucket,
  { mirror, scratch }: { readonly mirror: string; readonly scratch: string },
  included: readonly string[],
  excluded: readonly string[],
): Promise<StoredPack[]> {
  const loose = await looseObjects(mirror);
  const isWhole = included.length === 0 || (included.length === 1 && excluded.length === 0);
  if (isWhole && loose.length === 0) return Promise.all(included.map((name) => uploadPack(bucket, mirror, name)));
  await writeFile(join(scratch, "objects/info/alternates"), `${join(mirror, "objects")}\n`);
  const git = Git.outside(mirror, { GIT_DIR: mirror, GIT_OBJECT_DIRECTORY: join(scratch, "objects") });
  const pack = (prefix: string, lines: readonly string[], ...options: string[]) =>
    git.text(["pack-objects", "--non-empty", "--delta-base-offset", "--quiet", ...options, join(scratch, PACKS, prefix)], {
      input: `${lines.join("\n")}\n`,
      signal: bucket.signal,
    });
  const ofLoose = loose.length === 0 ? [] : [`loose-${await pack("loose", loose)}`];
  const selection = [...included, ...ofLoose, ...excluded.map((name) => `^${name}`)].map((line) => `${line}.pack`);
  await pack("pack", selection, "--stdin-packs");
  return Promise.all((await packsIn(scratch)).map((name) => uploadPack(bucket, scratch, name)));
}

/** The bucket responds, but lacks a pack. */
export class LostPackError extends GatewayError {}

/** @throws GatewayError OBJECTS_UNAVAILABLE, which may be a `LostPackError` */
export async function downloadPack({ objects, tenantId, signal }: PackBucket, pack: StoredPack, repository: string): Promise<void> {
  for (const ending of ENDINGS) {
    const path = join(repository, PACKS, `${pack.name}.${ending}`);
    const content = await objects.open(tenantId, pack[ending].key);
    if (content !== null) await pipeline(content, createWriteStream(path, { flush: true }), { signal });
    if (content === null || (await hashOf(path)) !== pack[ending].hash) {
      const object = `${tenantId}/${MIRRORS_FOLDER}/${pack[ending].key.slice(0, 2)}/${pack[ending].key}`;
      throw new LostPackError("OBJECTS_UNAVAILABLE", `The repository needs the object ${object}, which is missing or damaged.`);
    }
  }
}

/** Moves packs durably from one repository to another. */
export async function movePacks(names: readonly string[], from: string, to: string): Promise<void> {
  for (const file of names.flatMap((name) => ENDINGS.map((ending) => join(PACKS, `${name}.${ending}`)))) {
    await rename(join(from, file), join(to, file));
  }
  if (names.length > 0) await syncPath(join(to, PACKS));
}

export async function removePack(repository: string, name: string): Promise<void> {
  for (const ending of [...ENDINGS, "rev"]) await rm(join(repository, PACKS, `${name}.${ending}`), { force: true });
}

async function uploadPack({ objects, tenantId }: PackBucket, repository: string, name: string): Promise<StoredPack> {
  let bytes = 0;
  const upload = async (ending: string): Promise<StoredFile> => {
    const path = join(repository, PACKS, `${name}.${ending}`);
    const file = { key: randomBytes(32).toString("hex"), hash: await hashOf(path) };
    bytes += (await stat(path)).size;
    await objects.put(tenantId, file.key, path);
    return file;
  };
  return { name, pack: await upload("pack"), idx: await upload("idx"), bytes };
}

async function hashOf(path: string): Promise<string> {
  return (await ContentSummary.ofFile(path)).facts(undefined).hash;
}

/** The gateway fetches only packs, but an operator's `git gc` unpacks the objects that no ref reaches. */
async function looseObjects(mirror: string): Promise<string[]> {
  const paths = await readdir(join(mirror, "objects"), { recursive: true });
  return paths.filter((path) => /^[0-9a-f]{2}\/[0-9a-f]{38}$/.test(path)).map((path) => path.replace("/", ""));
}
