import type { MirrorFiles } from "../../../core/storage/file-store/file-store.ts";
import { sweepObjects } from "../../../core/storage/file-store/object-store.ts";
import type { GatewayPlaces } from "../places.ts";
import { MirrorCopy } from "./mirror-copy.ts";
import { keysOf, MIRRORS_FOLDER } from "./mirror-packs.ts";
import { MirrorRows, UNUSED_MS } from "./mirror-rows.ts";

/** Returns mirrors whose packs are in a bucket, and whose refs are in PostgreSQL. */
export function bucketMirrors({ id, layout, database, bucket, logger }: GatewayPlaces): MirrorFiles {
  const objects = bucket.in(MIRRORS_FOLDER);
  const copies = new Map<string, MirrorCopy>();
  const rowsOf = (tenantId: string) => new MirrorRows(database.query, id, tenantId);
  const copyOf = (tenantId: string, name: string): MirrorCopy => {
    const key = `${tenantId}/${name}`;
    const copy = copies.get(key) ?? new MirrorCopy({ tenantId, name, layout, objects, rows: rowsOf(tenantId), logger });
    copies.set(key, copy);
    return copy;
  };
  return {
    restore: (tenantId, name) => copyOf(tenantId, name).restore(),
    store: (tenantId, name) => copyOf(tenantId, name).store(),
    update: (tenantId, name, write, signal) => copyOf(tenantId, name).update(write, signal),
    remove: (tenantId, name) => copyOf(tenantId, name).remove(),
    defaultBranch: (tenantId, name) => rowsOf(tenantId).defaultBranch(name),
    sizes: (tenantId) => rowsOf(tenantId).sizes(),
    async sweep(tenantId, now) {
      const [rows, before] = [rowsOf(tenantId), now - UNUSED_MS];
      await rows.removeReplaced();
      const used = new Set(keysOf(await rows.packs()));
      await sweepObjects(objects, tenantId, used, before);
    },
  };
}
