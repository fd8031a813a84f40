import type { ClusterConfig } from "../../core/config/cluster.ts";
import { checkFileStore, switchToBucket } from "../files-folder.ts";
import { checkKeys } from "../operators/check-keys.ts";
import { withConnection, withDatabase } from "../operators/with-database.ts";
import type { BucketTransfer } from "./bucket-transfer.ts";
import { reportLeft } from "./copy-files.ts";
import { checkIsUsed, type MovedCounts, whileStopped } from "./move.ts";

/**
 * Moves the files of a stopped cluster from its shared folder to a bucket: all of them or none. The folder stays unchanged.
 *
 * @throws StorageError
 */
export async function moveFiles(config: ClusterConfig, transfer: BucketTransfer, report: (line: string) => void): Promise<MovedCounts> {
  // Fails in a wrong database or schema, before the migration would create tables there.
  await withDatabase(config, checkIsUsed);
  return whileStopped({ databaseUrl: config.databaseUrl, dataDir: config.filesDir }, async (query) => {
    await checkFileStore(query, config.filesDir);
    // With a wrong key, no gateway could read both the key files and the other secrets.
    await withConnection(config, (database) => checkKeys(database, config, { ...transfer.keys, concordance: null }));
    await switchToBucket(query, transfer.bucket);
    await reportLeft(config.filesDir, report);
    report("Copying the files …");
    return transfer.store(query, config.filesDir, report);
  });
}
