import { expect, test } from "vitest";
import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { repairsIn } from "./repair-history.ts";

const checkpoint = (tree: string, moment = "other", turnId?: string) => ({ type: "checkpoint.created", tree, moment, turnId });
const begun = (turnId: string, tree: string, fields: object) => [
  { type: "turn_started", turnId, ...fields },
  checkpoint(tree, "before_turn", turnId),
];
const turn = (from: string, to: string, fields: object = {}) => [...begun(to, from, fields), checkpoint(to, "after_turn", to)];
const OWN = { clientTurnId: "landing.3.1" };
const REPAIR = turn("a", "b", OWN);
const DISCARD = { type: "changes.discarded", discardId: "1", landingId: "landing" };

test.each<[string, object[], string[]]>([
  ["a repair between prompts", [...turn("0", "a"), ...REPAIR, checkpoint("edited"), ...turn("edited", "c")], ["a b"]],
  ["the repair of another landing", turn("a", "b", { clientTurnId: "earlier.3.1" }), []],
  ["two rounds", [...REPAIR, ...turn("c", "d", OWN)], ["a b", "c d"]],
  ["a repair that the agent continues", [...REPAIR, ...turn("b", "c", { startedBy: "agent" })], ["a c"]],
  ["a prompt that the agent continues", [...REPAIR, ...turn("b", "c"), ...turn("c", "d", { startedBy: "agent" })], ["a b"]],
  ["a crash before a prompt", [...begun("1", "a", OWN), checkpoint("half"), ...turn("b", "c")], ["a b"]],
  ["a crash before a repetition", [...begun("1", "a", OWN), ...turn("b", "c", OWN)], ["a b", "b c"]],
  ["a crash without a later checkpoint", begun("1", "a", OWN), ["a"]],
  ["a rewind", [...REPAIR, ...turn("c", "d", OWN), { type: "session_rewound", afterSeq: 2 }], ["a b"]],
  ["an undone repair", [...REPAIR, DISCARD, ...turn("a", "c", OWN)], ["a c"]],
  ["a restored repair", [...REPAIR, DISCARD, { type: "changes.restored", discardId: "1" }], ["a b"]],
  ["the discard of a file", [...REPAIR, { ...DISCARD, landingId: undefined }], ["a b"]],
  ["a file saved during a repair", [...begun("b", "a", OWN), { type: "file_saved" }, checkpoint("b", "after_turn", "b")], ["a b mixed"]],
  ["a push", [...REPAIR, { type: "commit.delivered" }, ...turn("b", "c", OWN)], ["a b delivered", "b c"]],
  ["a landed repair", [...REPAIR, { type: "landing.updated", landing: { id: "landing", state: "landed" } }], []],
])("the log shows %s", (_name, events, expected) => {
  const repairs = repairsIn(events.map((event, seq) => ({ ...event, seq })) as DurableEvent[], "landing");
  const words = repairs.map(({ before, after, isMixed, isDelivered }) => [
    before?.tree,
    after?.tree,
    isMixed && "mixed",
    isDelivered && "delivered",
  ]);
  expect(words.map((each) => each.filter(Boolean).join(" "))).toEqual(expected);
});
