import { setTimeout as delay } from "node:timers/promises";
import { EventLog } from "../../event-log/event-log.ts";
import type { LogBroadcaster } from "../../event-log/log-broadcaster.ts";
import type { SectionDraft } from "../../event-log/wal-format.ts";

/** Duration from which sending a commit to its clients counts as expensive, in ms. */
const EXPENSIVE_MS = 2;
/** Time after an expensive commit in which no other follows, in ms. */
const PAUSE_MS = 1;

/**
 * Creates the event log of a storage that commits synchronously. A commit costs a system call for each client, whatever its size. After an
 * expensive one there is a short pause, in which events gather, and other work of the process gets its turn.
 *
 * @param commit stores events, and returns those of each log as text frames
 */
export function localEventLog(broadcaster: LogBroadcaster, commit: (drafts: readonly SectionDraft[]) => Buffer[]): EventLog {
  let pausedUntil = 0;
  return new EventLog({
    target: {
      async commit(drafts) {
        if (performance.now() < pausedUntil) await delay(PAUSE_MS);
        return commit(drafts);
      },
    },
    publish(committed) {
      const start = performance.now();
      broadcaster.publish(committed);
      const end = performance.now();
      if (end - start >= EXPENSIVE_MS) pausedUntil = end + PAUSE_MS;
    },
    onStall: () => undefined,
    now: Date.now,
  });
}
