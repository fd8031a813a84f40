import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { StorageError } from "../../packages/event-log/storage-error.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { syncUpTo } from "../core/util/files.ts";
import { nullIfMissing } from "../files/workspace/workspace-path.ts";
import type { Query } from "./database/database.ts";

/** File in the shared folder with the ID of its cluster. */
export const CLUSTER_FILE = "cluster-id";

/** Whether a gateway has joined the cluster, or a tenant was imported. The platform has a row in `registries` from the start. */
export async function isUsed(query: Query): Promise<boolean> {
  return (await query("SELECT WHERE EXISTS (SELECT FROM gateways) OR EXISTS (SELECT FROM registries OFFSET 1)")).length > 0;
}

/**
 * Checks that a folder is the one that the other gateways use. The first gateway marks it.
 *
 * @throws StorageError if it is not, for example because it is not mounted
 */
export async function checkFilesFolder(query: Query, folder: string): Promise<void> {
  if (existsSync(new Layout(folder).unfinishedRestore)) {
    throw new StorageError("failed", "A restore of the cluster is not complete. Run `diminuendo restore` again, with --replace.");
  }
  const [{ id } = { id: "" }] = await query<{ id: string }>("SELECT id FROM cluster");
  // Before the mark is read: a gateway that joins meanwhile has written it.
  const wasUsed = await isUsed(query);
  const path = join(folder, CLUSTER_FILE);
  const marked = (await readFile(path, "utf8").catch(nullIfMissing))?.trim();
  if (marked === id) return;
  if (marked !== undefined) {
    throw new StorageError(
      "failed",
      "FILES_DIR belongs to another database. Check DATABASE_URL and DATABASE_SCHEMA, or name another folder.",
    );
  }
  if (wasUsed) throw new StorageError("failed", "FILES_DIR is not the folder that the other gateways use. Check that it is mounted.");
  await mkdir(folder, { recursive: true });
  // Several gateways may do this at the same moment.
  const unfinished = `${path}.${randomUUID()}`;
  await writeFile(unfinished, `${id}\n`, { flush: true });
  await rename(unfinished, path);
  await syncUpTo(folder, dirname(folder));
}
