import { expect, test } from "vitest";
import { textFrames } from "../../../../packages/event-log/text-frame.ts";
import { SECTION } from "../../../../packages/event-log/wal-format.ts";
import { addSection, EMPTY_TOTALS } from "./session-totals.ts";

test.each([
  [{ type: "checkpoint.created" }, 1],
  [{ type: "sandbox.removed" }, 1],
  [{ type: "session_state", status: "inactive" }, 1],
  [{ type: "session_state", status: "running" }, 2],
  [{ type: "commit.created" }, 2],
])("after %j, a session was updated at %i", (event, updatedAt) => {
  const payload = textFrames([{ type: "text_delta" }, event].map((body, index) => JSON.stringify({ ...body, ts: index + 1 })));
  const totals = addSection(EMPTY_TOTALS, { kind: SECTION.events, tenantId: "t", logId: "s", firstSeq: 1, payload });
  expect(totals).toMatchObject({ lastSeq: 2, updatedAt });
});
