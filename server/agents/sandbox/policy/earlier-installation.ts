import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { namesIn, readIfExists } from "../../../core/util/files.ts";
import { ON_DISK, type SmallFiles } from "../../../core/util/small-files.ts";

/** Contents of the file `Layout.sandboxDefaults`. */
const EARLIER = "compatible";
const FRESH = "strict";

/** Whether a version without sandboxes has created the data. Changes nothing. @param hasTenants true if PostgreSQL has any */
export async function isEarlierInstallation(layout: Layout, hasTenants = false): Promise<boolean> {
  const recorded = await readIfExists(layout.sandboxDefaults);
  if (recorded !== null) return recorded.trim() === EARLIER;
  // Versions with sandboxes write the file before they create a tenant.
  return hasTenants || (await namesIn(layout.tenants)).length > 0 || (await namesIn(layout.sessions)).length > 0;
}

/** Decides `isEarlierInstallation` permanently, and returns it. Call it before the gateway serves. */
export async function recordInstallation(layout: Layout, hasTenants = false, files: SmallFiles = ON_DISK): Promise<boolean> {
  const recorded =
    (await readIfExists(layout.sandboxDefaults)) ??
    (await files.create(layout.sandboxDefaults, `${(await isEarlierInstallation(layout, hasTenants)) ? EARLIER : FRESH}\n`));
  return recorded.trim() === EARLIER;
}
