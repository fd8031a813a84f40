import type { FileStore } from "../../core/storage/file-store/file-store.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { UploadPieces } from "./content/upload-pieces.ts";
import { bucketMirrors } from "./mirrors/bucket-mirrors.ts";
import type { GatewayPlaces } from "./places.ts";
import { SEGMENTS } from "./sessions/folder-transfer.ts";
import { StoredSessions } from "./sessions/stored-sessions.ts";

/** Returns the store of a cluster without `FILES_DIR`. */
export function bucketStore(options: GatewayPlaces & Pick<FileStore, "keys">): FileStore {
  const mirrors = bucketMirrors(options);
  return {
    objectsIn: (folder) => options.bucket.in(folder),
    uploads: new UploadPieces(options),
    removeTenant: (tenantId) => options.bucket.removeTenant(tenantId),
    onThisDisk: () => ALONE,
    onOtherDisks: (gateways) => gateways,
    sweeps: { once: ["sweep"], onEachGateway: ["sweepFolder"] },

    sessions: new StoredSessions({ ...options, query: options.database.query, objects: options.bucket.in(SEGMENTS), mirrors }),

    mirrors,

    keys: options.keys,
  };
}
