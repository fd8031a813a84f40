import { EventLog } from "../../event-log/event-log.ts";
import type { LogBroadcaster } from "../../event-log/log-broadcaster.ts";
import type { SectionDraft } from "../../event-log/wal-format.ts";

/**
 * Creates the event log of a storage in this process.
 *
 * @param commit stores events, and returns those of each log as text frames
 */
export function localEventLog(
  broadcaster: LogBroadcaster,
  commit: (drafts: readonly SectionDraft[]) => Buffer[] | Promise<Buffer[]>,
): EventLog {
  return new EventLog({
    target: { commit: async (drafts) => commit(drafts) },
    publish: (committed) => broadcaster.publish(committed),
    onStall: () => undefined,
    now: Date.now,
  });
}
