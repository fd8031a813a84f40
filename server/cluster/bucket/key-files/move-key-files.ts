import { readFile, stat } from "node:fs/promises";
import { join, relative } from "node:path";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { KeyRing } from "../../../core/config/environment.ts";
import { entriesBelow } from "../../../core/util/files.ts";
import { ON_DISK } from "../../../core/util/small-files.ts";
import type { Query } from "../../database/database.ts";
import { findEntries, KEY_FILES } from "./key-paths.ts";
import { columnsOf, KEY_CHECK, KeyRows } from "./key-rows.ts";

/** Replaces all key files of a cluster by those of a folder. Call it in a transaction, while no gateway runs. */
export async function storeKeyFiles(query: Query, folder: string, keys: KeyRing): Promise<void> {
  const rows = new KeyRows(query, keys);
  await query("DELETE FROM key_files");
  for (const entry of await findEntries(folder, KEY_FILES)) {
    if (entry.endsWith(".new")) continue;
    for (const file of await filesAt(join(folder, entry))) {
      const row = await rows.seal(relative(folder, file), await readFile(file, "utf8"));
      await query("INSERT INTO key_files VALUES ($1, $2, $3, $4, $5, $6)", columnsOf(row));
    }
  }
}

/** Writes all key files of a cluster into a folder, except those whose key is lost. @throws StorageError if a key is missing */
export async function restoreKeyFiles(query: Query, folder: string, keys: KeyRing): Promise<void> {
  const rows = new KeyRows(query, keys);
  for (const row of await rows.all()) {
    const text = await rows.open(row).catch(() => {
      throw new StorageError("failed", `The key file ${row.path} cannot be decrypted. Set ENCRYPTION_KEYS as for the gateways.`);
    });
    if (text !== null && row.path !== KEY_CHECK) await ON_DISK.write(join(folder, row.path), text);
  }
}

async function filesAt(path: string): Promise<string[]> {
  if ((await stat(path)).isFile()) return [path];
  const entries = await entriesBelow(path);
  return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
}
