import { removeFromHome } from "../../../agents/home/home-files.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { namesIn } from "../../../core/util/files.ts";
import type { Claim } from "../../../core/util/gateways.ts";
import { readHomeRecord } from "../../../sessions/homes/prepare-home.ts";

/**
 * Removes the sign-ins that killed agent hosts have left in homes. Their sessions may never return to this disk, so no sign-out would reach
 * them. Call it before the gateway starts agents.
 *
 * @param inherited of the sessions whose agents still run
 */
export async function removeLeftSignIns(layout: Layout, inherited: readonly Claim[], logger: Logger): Promise<void> {
  for (const sessionId of await namesIn(layout.sessions)) {
    if (inherited.some(({ key }) => key.endsWith(sessionId))) continue;
    try {
      for (const path of (await readHomeRecord(layout, sessionId))?.signIns ?? []) await removeFromHome(layout.home(sessionId), path);
    } catch (error) {
      logger.warn({ sessionId, error }, "removing a sign-in from a home failed");
    }
  }
}
