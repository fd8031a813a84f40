import type { Layout } from "../core/storage/data-folder/layout.ts";
import { namesIn, readIfExists } from "../core/util/files.ts";
import { ON_DISK, type SmallFiles } from "../core/util/small-files.ts";
import type { Core } from "./core.ts";

/** Contents of the file `Layout.sandboxDefaults`. Older versions take every text but the first for `strict`. */
const EARLIER = "compatible";
const RATE_LIMITS = "rate-limits";
const FRESH = `strict ${RATE_LIMITS}`;

/** Features of the version that has created the data. Defaults depend on them, so that an upgrade does not restrict an installation. */
export interface DataOrigin {
  /** Whether a version without sandboxes has created the data. */
  readonly hasEarlierData: boolean;
  /** Whether a version with default rate limits has created the data. */
  readonly hasRateLimits: boolean;
}

/** Reads the origin of the data. Changes nothing. @param hasTenants true if PostgreSQL has any */
export async function readDataOrigin(layout: Layout, hasTenants = false): Promise<DataOrigin> {
  return parse((await readIfExists(layout.sandboxDefaults)) ?? (await firstRecord(layout, hasTenants)));
}

/** Decides the origin of the data permanently, and returns it. */
export async function recordDataOrigin(layout: Layout, hasTenants = false, files: SmallFiles = ON_DISK): Promise<DataOrigin> {
  const path = layout.sandboxDefaults;
  return parse((await readIfExists(path)) ?? (await files.create(path, `${await firstRecord(layout, hasTenants)}\n`)));
}

/** Returns the origin of the data of an open gateway. Call it before the gateway serves. */
export async function openDataOrigin({ gateways, storage, logger }: Core): Promise<DataOrigin> {
  const hasTenants = gateways.isCluster && (await storage.registries()).length > 0;
  // A gateway also starts on a full disk.
  return recordDataOrigin(storage.layout, hasTenants, storage.files.keys).catch((error: unknown) => {
    logger.warn({ error }, "recording the origin of the data failed");
    return readDataOrigin(storage.layout, hasTenants);
  });
}

/** Versions with sandboxes write the file before they create a tenant. */
async function firstRecord(layout: Layout, hasTenants: boolean): Promise<string> {
  const isUsed = hasTenants || (await namesIn(layout.tenants)).length > 0 || (await namesIn(layout.sessions)).length > 0;
  return isUsed ? EARLIER : FRESH;
}

function parse(record: string): DataOrigin {
  return { hasEarlierData: record.trim() === EARLIER, hasRateLimits: record.includes(RATE_LIMITS) };
}
