import { hash, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { StorageError } from "../../packages/event-log/storage-error.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { syncUpTo } from "../core/util/files.ts";
import type { S3Store } from "../files/uploads/objects/s3-store.ts";
import { nullIfMissing } from "../files/workspace/workspace-path.ts";
import type { Query } from "./database/database.ts";

/** File in the shared folder with the ID of its cluster. */
export const CLUSTER_FILE = "cluster-id";
/** Folder of a bucket with the same file. No tenant can have this name. */
const NO_TENANT = ".cluster";
const STORE = `SELECT id, has_bucket AS "hasBucket" FROM cluster`;
const IN_BUCKET = "The files of this cluster are in a bucket. Remove FILES_DIR, and set OBJECTS_URL.";
const IN_FOLDER = "The files of this cluster are in a shared folder. Set FILES_DIR, or run `diminuendo cluster move-files`.";

/** Whether a gateway has joined the cluster, or a tenant was imported. The platform has a row in `registries` from the start. */
export async function isUsed(query: Query): Promise<boolean> {
  return (await query("SELECT WHERE EXISTS (SELECT FROM gateways) OR EXISTS (SELECT FROM registries OFFSET 1)")).length > 0;
}

/**
 * Checks that a folder, or a bucket, is the one that the other gateways use. The first gateway marks it.
 *
 * @param folder with a bucket, the folder of the local copies
 * @throws StorageError if it is not, for example because it is not mounted
 */
export async function checkFileStore(query: Query, folder: string, bucket: S3Store | null = null): Promise<void> {
  if (existsSync(new Layout(folder).unfinishedRestore)) {
    throw failure("A restore of the cluster is not complete. Run `diminuendo restore` again, with --replace.");
  }
  // Before the marks are read: a gateway that joins meanwhile has written them.
  const wasUsed = await isUsed(query);
  const [{ id, hasBucket } = { id: "", hasBucket: false }] = await query<{ id: string; hasBucket: boolean }>(STORE);
  if (wasUsed && hasBucket !== (bucket !== null)) throw failure(hasBucket ? IN_BUCKET : IN_FOLDER);
  const marked = (await readFile(join(folder, CLUSTER_FILE), "utf8").catch(nullIfMissing))?.trim();
  if (marked !== undefined && marked !== id) throw foreign(bucket === null ? "FILES_DIR" : "DATA_DIR", "folder");
  if (marked === undefined) {
    if (wasUsed && bucket === null) throw failure("FILES_DIR is not the folder that the other gateways use. Check that it is mounted.");
    await markFolder(folder, id);
  }
  if (bucket !== null) await checkBucketMark(bucket, folder, !wasUsed);
  if (hasBucket !== (bucket !== null)) await query("UPDATE cluster SET has_bucket = $1", [bucket !== null]);
}

/** Checks that a bucket belongs to the cluster that has marked a folder. @param mayMark whether it may belong to none yet */
export async function checkBucketMark(bucket: S3Store, folder: string, mayMark: boolean): Promise<void> {
  const [marks, path] = [bucket.in("id"), join(folder, CLUSTER_FILE)];
  const own = hash("sha256", await readFile(path));
  const found = await Array.fromAsync(marks.list(NO_TENANT));
  if (found.some((mark) => mark.hash === own)) return;
  if (found.length > 0) throw foreign("OBJECTS_URL", "bucket or prefix");
  if (!mayMark) throw failure("OBJECTS_URL is not the bucket that the other gateways use. Check its name and prefix.");
  await marks.put(NO_TENANT, own, path);
}

async function markFolder(folder: string, id: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  // Several gateways may do this at the same moment.
  const unfinished = join(folder, `${CLUSTER_FILE}.${randomUUID()}`);
  await writeFile(unfinished, `${id}\n`, { flush: true });
  await rename(unfinished, join(folder, CLUSTER_FILE));
  await syncUpTo(folder, dirname(folder));
}

function foreign(variable: string, place: string): StorageError {
  return failure(`${variable} belongs to another database. Check DATABASE_URL and DATABASE_SCHEMA, or name another ${place}.`);
}

function failure(message: string): StorageError {
  return new StorageError("failed", message);
}
