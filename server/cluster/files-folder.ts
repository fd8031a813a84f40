import { hash, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile, rename, writeFile } from "node:fs/promises";
import { devNull } from "node:os";
import { dirname, join } from "node:path";
import { withTimeout } from "../../packages/async/timeout.ts";
import { makePrivateFolder } from "../../packages/event-log/folder-access.ts";
import { StorageError } from "../../packages/event-log/storage-error.ts";
import type { Logger } from "../core/observability/logger.ts";
import { CLUSTER_FILE, Layout } from "../core/storage/data-folder/layout.ts";
import { syncUpTo } from "../core/util/files.ts";
import type { S3Store } from "../files/uploads/objects/s3-store.ts";
import { nullIfMissing } from "../files/workspace/workspace-path.ts";
import type { Query } from "./database/database.ts";

/** Folder of a bucket with an empty object whose name is the hash of that ID. No tenant can have this name. */
const NO_TENANT = ".cluster";
/** Lists the mark of a new cluster like an object before its upload. While it is listed, a bucket without a mark may get it. */
const ANNOUNCE_MARK = "INSERT INTO unused_segments (hash, tenant_id, remove_at) VALUES ($1, $2, 'infinity') ON CONFLICT DO NOTHING";
/** Time for which a gateway that starts waits for the bucket, in ms. */
const START_MS = 3000;
const SET_STORE = "UPDATE cluster SET has_bucket = $1";
export const IN_BUCKET = "The files of this cluster are in a bucket. Remove FILES_DIR, and set OBJECTS_URL.";
const IN_FOLDER = "The files of this cluster are in a shared folder. Set FILES_DIR, or run `diminuendo cluster move-files`.";

/** Whether a gateway has joined the cluster, or a tenant was imported. The platform has a row in `registries` from the start. */
export async function isUsed(query: Query): Promise<boolean> {
  return (await query("SELECT WHERE EXISTS (SELECT FROM gateways) OR EXISTS (SELECT FROM registries OFFSET 1)")).length > 0;
}

/**
 * Checks that a folder, or a bucket, is the one that the other gateways use. The first gateway marks it.
 *
 * @param folder with a bucket, the folder of the local copies; null for a command, which has none
 * @param checkBucket replaces the check of the bucket's mark
 * @throws StorageError if it is not, for example because it is not mounted
 */
export async function checkFileStore(
  query: Query,
  folder: string | null,
  bucket: S3Store | null = null,
  checkBucket: typeof checkBucketMark = checkBucketMark,
): Promise<void> {
  if (folder !== null && existsSync(new Layout(folder).unfinishedRestore)) {
    throw failure("A restore of the cluster is not complete. Run `diminuendo restore` again, with --replace.");
  }
  // Before the marks are read: a gateway that joins meanwhile has written them.
  const wasUsed = await isUsed(query);
  const { id, hasBucket } = await readStore(query);
  const isOtherStore = hasBucket !== (bucket !== null);
  if (wasUsed && isOtherStore) throw failure(hasBucket ? IN_BUCKET : IN_FOLDER);
  if (folder !== null && !(await hasMark(folder, id, bucket === null ? "FILES_DIR" : "DATA_DIR"))) {
    if (wasUsed && bucket === null) throw failure("FILES_DIR is not the folder that the other gateways use. Check that it is mounted.");
    await markFolder(folder, id);
  }
  // An earlier version has left it open to all users.
  if (folder !== null) makePrivateFolder(folder);
  if (bucket !== null) await checkBucket(query, bucket, id, !wasUsed);
  if (isOtherStore) await query(SET_STORE, [bucket !== null]);
}

/** Makes a bucket the store of a cluster that has had a folder. @throws StorageError if it belongs to another cluster */
export async function switchToBucket(query: Query, bucket: S3Store): Promise<void> {
  await checkBucketMark(query, bucket, (await readStore(query)).id, true);
  await query(SET_STORE, [true]);
}

/** Returns the ID of the cluster, and where its files are. Also works before the database is migrated. */
export async function readStore(query: Query): Promise<{ id: string; hasBucket: boolean }> {
  const [row] = await query<{ id: string; has_bucket?: boolean }>("SELECT * FROM cluster");
  return { id: row?.id ?? "", hasBucket: row?.has_bucket ?? false };
}

/** The bucket does not respond, or rejects the request. */
class BucketUnavailableError extends StorageError {}

async function checkBucketMark(query: Query, bucket: S3Store, id: string, isNew: boolean): Promise<void> {
  const [marks, own] = [bucket.in("id"), hash("sha256", id)];
  const unavailable = (action: string) => () => {
    throw new BucketUnavailableError("failed", `The bucket of OBJECTS_URL cannot be ${action}. \`diminuendo doctor\` shows why.`);
  };
  // Before the marks are read: a gateway that ends the announcement meanwhile has written its mark.
  const mayMark = isNew || (await query("SELECT FROM unused_segments WHERE hash = $1", [own])).length > 0;
  const found = await Array.fromAsync(marks.list(NO_TENANT)).catch(unavailable("listed"));
  if (found.some((mark) => mark.hash === own)) return;
  if (found.length > 0) throw foreign("OBJECTS_URL", `prefix. If that database is lost, delete the folder ${NO_TENANT} of the bucket`);
  if (!mayMark) throw failure("OBJECTS_URL is not the bucket that the other gateways use. Check its name and prefix.");
  await marks.put(NO_TENANT, own, devNull).catch(unavailable("written"));
}

/**
 * Returns the check of the bucket's mark for a gateway, which has to start in an outage, too: its disk may have the only copy of files. If
 * the bucket is unavailable, each use repeats the check until it has passed.
 *
 * @param probe a second client of the bucket, whose requests do not wait for the check
 */
export function checkMarkAtFirstUse(probe: S3Store, logger: Logger): typeof checkBucketMark {
  let isSetUp = false;
  return async (query, bucket, id, isNew) => {
    if (isSetUp) return;
    isSetUp = true;
    const own = hash("sha256", id);
    if (isNew) await query(ANNOUNCE_MARK, [own, NO_TENANT]);
    const run = async () => {
      await checkBucketMark(query, probe, id, false);
      await query("DELETE FROM unused_segments WHERE hash = $1", [own]);
    };
    let checking: Promise<void> | undefined;
    const check = () => {
      checking ??= run().catch((error: unknown) => {
        checking = undefined;
        throw error;
      });
      return checking;
    };
    bucket.requireBeforeUse(check);
    const late = () => new BucketUnavailableError("failed", "The bucket of OBJECTS_URL does not answer.");
    await withTimeout(check(), START_MS, late).catch((error: unknown) => {
      if (!(error instanceof BucketUnavailableError)) throw error;
      logger.warn({ error }, "starting without the bucket");
    });
  };
}

/** @throws StorageError if the folder has the mark of another cluster */
async function hasMark(folder: string, id: string, variable: string): Promise<boolean> {
  const marked = (await readFile(join(folder, CLUSTER_FILE), "utf8").catch(nullIfMissing))?.trim();
  if (marked !== undefined && marked !== id) throw foreign(variable, "folder");
  return marked === id;
}

async function markFolder(folder: string, id: string): Promise<void> {
  makePrivateFolder(folder);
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
