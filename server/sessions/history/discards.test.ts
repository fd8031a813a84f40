import { expect, test } from "vitest";
import { discardNote, unreportedDiscards } from "./discards.ts";
import type { Query } from "./history.ts";

test("the agent is informed of the discards that were neither undone nor rewound", async () => {
  const event = (seq: number, kind: string, name: string) => ({ seq, type: `changes.${kind}`, discardId: name, path: name });
  const noteOf = async (...events: object[]) =>
    discardNote(await unreportedDiscards((async () => events.map((one) => ({ json: JSON.stringify(one) }))) as Query, "turn"));
  const undone = [event(1, "discarded", "a"), event(2, "restored", "a")];
  expect(await noteOf(...undone)).toBeNull();
  const note = await noteOf(event(0, "restored", "b\n"), ...undone, event(3, "discarded", "c"), { type: "session_rewound", afterSeq: 1 });
  expect(note?.split("\n").slice(1, -1)).toEqual(['- restored the discarded changes of "b\\n"', '- discarded the changes of "a"']);
});
