import { expect, onTestFinished, test, vi } from "vitest";
import { FileVersions } from "../../files/workspace/versions/file-versions.ts";
import { openTestSessions } from "../testing/test-sessions.ts";

test("a turn whose files cannot be examined reports skipped files, and does not claim that nothing has changed", async () => {
  const { session, agents, accept, events } = await openTestSessions();
  const capture = vi.spyOn(FileVersions.prototype, "captureAll").mockRejectedValue(new Error("ENOSPC"));
  onTestFinished(() => capture.mockRestore());
  (await accept()).begin();
  (await agents.next()).complete();
  await session.nextAnswer();
  const [skipped, end] = (await events()).filter(({ type }) => type === "files_skipped" || type === "turn_complete");
  expect(skipped).toMatchObject({ type: "files_skipped", reason: "storage" });
  expect(end).not.toHaveProperty("emptyReason");
});
