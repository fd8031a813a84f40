import { expect, test } from "vitest";
import { countsText } from "./transfer-text.ts";

test("one item is counted in the singular", () => {
  const counts = (["repositories", "sessions"] as const).map((kind) => ({ kind, done: 1, existing: 0, failed: 0 }));
  expect(countsText(counts, "done")).toBe("1 repository, 1 session");
});
