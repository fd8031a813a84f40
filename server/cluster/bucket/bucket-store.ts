import { hash } from "node:crypto";
import type { FileStore } from "../../core/storage/file-store/file-store.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { BucketOwner, OWNER_MARKS } from "../../files/uploads/objects/bucket-owner.ts";
import { UploadPieces } from "./content/upload-pieces.ts";
import { bucketMirrors } from "./mirrors/bucket-mirrors.ts";
import type { GatewayPlaces } from "./places.ts";
import { SEGMENTS } from "./sessions/folder-transfer.ts";
import { StoredSessions } from "./sessions/stored-sessions.ts";

/** Differs in a database that was restored from a dump, which has the same ID of the cluster. A standby has the same value. */
const DATABASE_ID = "SELECT oid || '/' || 'cluster'::regclass::oid AS id FROM pg_database WHERE datname = current_database()";

/** Returns the store of a cluster without `FILES_DIR`. */
export function bucketStore(options: GatewayPlaces & Pick<FileStore, "keys">): FileStore {
  const mirrors = bucketMirrors(options);
  const identify = async () => {
    const [row] = await options.database.query<{ id: string }>(DATABASE_ID);
    return { id: hash("sha256", row?.id ?? ""), suspectsOwner: false };
  };
  const owner = new BucketOwner({ marks: options.bucket.in(OWNER_MARKS), identify, logger: options.logger, now: Date.now });
  return {
    isOwner: () => owner.isOwner(),
    objectsIn: (folder) => options.bucket.in(folder),
    uploads: new UploadPieces(options),
    async removeTenant(tenantId) {
      // The daily sweep repeats it.
      if (await owner.isOwner()) await options.bucket.removeTenant(tenantId);
    },
    onThisDisk: () => ALONE,
    onOtherDisks: (gateways) => gateways,
    sweeps: { once: ["sweep"], onEachGateway: ["sweepFolder"] },

    sessions: new StoredSessions({ ...options, query: options.database.query, objects: options.bucket.in(SEGMENTS), mirrors }),

    mirrors,

    keys: options.keys,
  };
}
