import { removeTree } from "../../core/storage/remove-tree.ts";
import { quotaExceeded } from "../../files/uploads/quota.ts";
import { sessionEntries } from "./archive/archive-format.ts";
import type { MeasuredSession } from "./archive/archive-import.ts";
import type { ImportContext } from "./parts/archive-part.ts";

/** Returns a function that keeps the sessions of an import that fit into the quota. It reports and discards the others. */
export async function fittingSessions({ uploads, tenantId, tally, staging, fileName }: ImportContext) {
  const usage = await uploads.usage(tenantId);
  return async (sessions: readonly MeasuredSession[]): Promise<MeasuredSession[]> => {
    const fitting: MeasuredSession[] = [];
    for (const session of sessions) {
      const { id, originalId, record, bytes } = session;
      if (record === null || usage.totalBytes + bytes <= usage.quotaBytes) {
        usage.totalBytes += bytes;
        fitting.push(session);
        continue;
      }
      const entry = originalId === null ? fileName : sessionEntries(originalId).session;
      tally.fail("sessions", { entry }, quotaExceeded("session", bytes, usage).message);
      for (const path of staging.foldersOf(id)) await removeTree(path);
    }
    return fitting;
  };
}
