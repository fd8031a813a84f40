import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { decodeBatches, encodeBatch, type SectionDraft } from "../../../../packages/event-log/wal-format.ts";
import { deletion, events } from "../testing/writer-stage.ts";
import { mergeSections } from "./merge-sections.ts";

const sectionsOf = (...drafts: SectionDraft[]) => decodeBatches(encodeBatch(drafts).bytes).sections;

test("the events of a session are joined, but not across a gap, a repetition or another kind of section", () => {
  const [a, b] = [randomUUID(), randomUUID()];
  const apart = [events(a, 4), events(a, 4), deletion(a), events(a, 5)];
  const joined = { ...events(a, 1), texts: [1, 2].flatMap((seq) => events(a, seq).texts) };
  expect(mergeSections(sectionsOf(events(a, 1), events(b, 2), events(a, 2), ...apart))).toEqual(sectionsOf(joined, events(b, 2), ...apart));
});
