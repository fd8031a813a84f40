import { expect, test } from "vitest";
import type { Checkpoint } from "../git/checkpoint.ts";
import type { SessionRecord } from "../session-record.ts";
import { withGivenName } from "./repository-plan.ts";

test.each([
  ["first", true, "given"],
  ["first", false, "first"],
  ["main", true, "main"],
  [null, true, null],
])("a rewind to the branch %s (renamed since: %s) checks out %s", (branch, isRenamed, expected) => {
  const record = { source: { branch: "given", ref: "main", isRenamed } } as SessionRecord;
  expect(withGivenName({ branch } as Checkpoint, record).branch).toBe(expected);
});
