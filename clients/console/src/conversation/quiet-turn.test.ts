import { expect, test } from "vitest";
import type { TurnView } from "#sdk/view";
import { isQuiet } from "./quiet-turn.ts";

const turn = (prompt: string, answer: string, end = "turn_complete") =>
  ({ start: { text: prompt }, end: { type: end }, items: [{ type: "text", text: answer }] }) as unknown as TurnView;
const RULE = "Look. Otherwise answer NOTHING_TO_REPORT.";

test("a turn is quiet if its agent was asked to report, and has nothing", () => {
  expect(isQuiet(turn(RULE, "All is well.\n\n**NOTHING_TO_REPORT**\n"))).toBe(true);
  expect(isQuiet(turn(RULE, "The disk is full."))).toBe(false);
  expect(isQuiet(turn("Say it.", "NOTHING_TO_REPORT"))).toBe(false);
  expect(isQuiet(turn(RULE, "NOTHING_TO_REPORT", "turn_stopped"))).toBe(false);
});
