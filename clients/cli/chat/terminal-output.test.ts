import { expect, test } from "vitest";
import type { SessionItem } from "#sdk";
import { plain } from "../style.ts";
import { INITIAL_STATE, render } from "./render.ts";
import { END_LENGTH, PRINTED_LENGTH } from "./terminal-output.ts";

/** Returns what a terminal prints while a command writes, and when it has ended. */
function printed(...outputs: string[]): { during: string; after: string } {
  const command = { sessionId: "s", turnId: "t", ts: 1, terminalId: "x" };
  const events = [
    { type: "turn_started", text: "", userId: "ada", clientTurnId: "typed" },
    ...outputs.map((data) => ({ type: "terminal.stream", stream: "stdout", data })),
    { type: "terminal.complete", exitCode: 0 },
  ];
  let state = INITIAL_STATE;
  const texts = events.map((fields, index) => {
    const event = { ...command, ...fields, seq: index + 1 } as unknown as SessionItem;
    const result = render(state, event, { style: plain, isTyped: () => true });
    state = result.state;
    return result.text;
  });
  return { after: texts.pop() ?? "", during: texts.join("") };
}

const LINE = "0123456789\n";
const FULL = LINE.repeat(PRINTED_LENGTH)
  .slice(0, PRINTED_LENGTH - 1)
  .concat("\n");

test("an output is printed as it arrives up to a limit", () => {
  const { during, after } = printed(FULL.slice(0, 50), FULL.slice(50));
  expect(during.replaceAll("    │ ", "")).toBe(FULL);
  expect(after).toBe("    └ exit 0\n");
});

test("of a longer output, the end follows when the command has ended, and all that is missing is counted", () => {
  const { during, after } = printed(FULL, "one\n", "two\n");
  expect(during.replaceAll("    │ ", "")).toBe(`${FULL}… The end follows when the command has ended.\n`);
  expect(after).toBe("    │ one\n    │ two\n    └ exit 0\n");
  const long = printed(FULL, LINE.repeat(500_000 / LINE.length), "last");
  expect(long.during.length).toBeLessThan(PRINTED_LENGTH * 2);
  expect(long.after).toMatch(/^ {4}│ … 497,998 characters are not shown\. All: diminuendo sessions export s --json\n/);
  expect(long.after).toMatch(/\n {4}│ last\n {4}└ exit 0\n$/);
  expect(long.after.replaceAll("    │ ", "").length).toBeLessThan(END_LENGTH + 150);
});
