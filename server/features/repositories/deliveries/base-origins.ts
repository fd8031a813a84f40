import { projectOf } from "../../../files/workspace/project-folder.ts";
import type { BaseOrigins } from "../../../sessions/changes/branch-bases.ts";
import type { Mirrors } from "../origins/mirrors.ts";
import type { Origins } from "../origins/origins.ts";
import { folderHooksPath } from "../origins/user-git.ts";

/** Gives reviews access to the origins of sessions. */
export function baseOrigins(origins: Pick<Origins, "ofSession">, mirrors: Pick<Mirrors, "refresh">): BaseOrigins {
  return {
    async refresh(tenantId, record) {
      const origin = await origins.ofSession(tenantId, record);
      if (origin !== null) await mirrors.refresh(origin, { maxAgeMs: 0 });
    },
    async hooksPath(tenantId, record) {
      // A review does not depend on the folder. `refresh` reports if it is gone.
      const origin = record.source?.kind === "folder" ? await origins.ofSession(tenantId, record).catch(() => null) : null;
      const folder = projectOf(record) ?? origin?.location;
      return folder === undefined ? null : folderHooksPath(folder).catch(() => null);
    },
  };
}
