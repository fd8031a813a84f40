import { expect, test } from "vitest";
import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { lastLandingIn, repairsIn, revivedIn } from "./repair-history.ts";

const checkpoint = (tree: string, moment = "other", turnId?: string) => ({ type: "checkpoint.created", tree, moment, turnId });
const begun = (turnId: string, tree: string, fields: object) => [
  { type: "turn_started", turnId, ...fields },
  checkpoint(tree, "before_turn", turnId),
];
const turn = (from: string, to: string, fields: object = {}) => [...begun(to, from, fields), checkpoint(to, "after_turn", to)];
const OWN = { clientTurnId: "landing.3.1" };
const REPAIR = turn("a", "b", OWN);
const DISCARD = { type: "changes.discarded", discardId: "1", landingId: "landing" };
const numbered = (events: object[]) => events.map((event, seq) => ({ ...event, seq })) as DurableEvent[];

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
  const repairs = repairsIn(numbered(events), "landing");
  const words = repairs.map(({ before, after, isMixed, isDelivered }) => [
    before?.tree,
    after?.tree,
    isMixed && "mixed",
    isDelivered && "delivered",
  ]);
  expect(words.map((each) => each.filter(Boolean).join(" "))).toEqual(expected);
});

const updated = (id: string, state = "queued") => ({ type: "landing.updated", landing: { id, state } });
const [UNDONE, RESTORE] = [[updated("landing"), ...REPAIR, DISCARD], { type: "changes.restored", discardId: "1" }];

test.each<[string, object[], string[]]>([
  ["at once", [...UNDONE, RESTORE], []],
  ["before the next landing, which has asked about it", [...UNDONE, RESTORE, updated("next")], []],
  ["after the next landing", [...UNDONE, updated("next"), RESTORE], ["b"]],
  ["after a second repair", [...UNDONE, ...turn("a", "c", OWN), RESTORE], ["b"]],
  ["after a second repair was undone", [...UNDONE, ...turn("a", "c", OWN), { ...DISCARD, discardId: "2" }, RESTORE], ["b"]],
  ["after the work has landed", [...UNDONE, updated("landing", "landed"), RESTORE], ["b"]],
  ["before it has landed", [...UNDONE, updated("next"), RESTORE, updated("next", "landed")], []],
])("a repair that is restored %s", (_name, events, expected) => {
  const log = numbered(events);
  expect(revivedIn(log, lastLandingIn(log) ?? "").map(({ after }) => after?.tree)).toEqual(expected);
});

test("a rewind to before a landing makes the previous one the last again", () => {
  const events = [updated("landing"), ...REPAIR, ...turn("b", "a"), updated("next")];
  expect(lastLandingIn(numbered(events))).toBe("next");
  expect(lastLandingIn(numbered([...events, { type: "session_rewound", afterSeq: 3 }, updated("next", "stopped")]))).toBe("landing");
});
