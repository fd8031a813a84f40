import { expect, test } from "vitest";
import { openTestSessions } from "../../testing/test-sessions.ts";
import { inheritedLoss } from "./forked-log.ts";

test("a fork reports a loss of files only if it starts between the stored state and the original's report", async () => {
  const { session, storage } = await openTestSessions();
  const { log, record } = session;
  const afterSeq = log.lastSeq + 1;
  for (const body of [{ afterSeq: afterSeq - 1 }, { afterSeq }, { afterSeq, storedAt: 5 }]) log.append({ type: "files_lost", ...body });
  await log.whenCommitted(log.lastSeq);
  const losses = await Promise.all([0, 1, 2].map((later) => inheritedLoss(storage, record.id, afterSeq + later)));
  expect(losses).toEqual([[], [{ type: "files_lost", afterSeq, storedAt: 5 }], []]);
});
