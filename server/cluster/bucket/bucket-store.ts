import type { Logger } from "../../core/observability/logger.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { FileStore } from "../../core/storage/file-store/file-store.ts";
import type { S3Store } from "../../files/uploads/objects/s3-store.ts";
import type { Database } from "../database/database.ts";
import { UploadPieces } from "./content/upload-pieces.ts";
import { bucketMirrors } from "./mirrors/bucket-mirrors.ts";
import { SEGMENTS } from "./sessions/folder-transfer.ts";
import { StoredSessions } from "./sessions/stored-sessions.ts";

export interface BucketStoreOptions {
  /** ID of the gateway. */
  readonly id: string;
  readonly layout: Layout;
  readonly database: Database;
  readonly bucket: S3Store;
  readonly keys: FileStore["keys"];
  readonly logger: Logger;
}

/** Returns the store of a cluster without `FILES_DIR`. */
export function bucketStore(options: BucketStoreOptions): FileStore {
  const mirrors = bucketMirrors(options);
  return {
    objectsIn: (folder) => options.bucket.in(folder),
    uploads: new UploadPieces(options),
    removeTenant: (tenantId) => options.bucket.removeTenant(tenantId),

    sessions: new StoredSessions({ ...options, query: options.database.query, objects: options.bucket.in(SEGMENTS), mirrors }),

    mirrors,

    keys: options.keys,
  };
}
