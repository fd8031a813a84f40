import type { SessionRuntime } from "../runtime/session-runtime.ts";

/**
 * Runs a change, and waits until it is complete. If the disk is full after its events were appended, the change continues in the
 * background when there is space.
 *
 * @param run calls `onRecorded` after it has appended the events, and waits for it
 * @throws StorageError `delayed`
 */
export async function persisted(session: SessionRuntime, run: (onRecorded: () => Promise<void>) => Promise<void>): Promise<void> {
  const stalled = Promise.withResolvers<never>();
  const complete = run(async () => {
    session.log.whenPersisted().catch(stalled.reject);
    await session.log.whenCommitted(session.log.lastSeq);
  });
  stalled.promise.catch(() => undefined);
  complete.catch(() => undefined);
  await Promise.race([complete, stalled.promise]);
}
