import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Cursor, completeLength, removeOverwritten, START } from "./printed-lines.ts";

const at = (column: number): Cursor => ({ column, isFresh: false, styles: [] });
const ESCAPE = "\u001b";
const RED = "\u001b[31m";
const GREEN = "\u001b[32m";
const PLAIN = "\u001b[0m";

test.each([
  ["a progress bar", "10%\r20%\r30%", START, "30%"],
  ["one whose line has begun before", "\r20%\r30%", at(3), "\r30%"],
  ["one that is shorter than what it overwrites, as the rest stays", "100 left\r99", START, "100 left\r99"],
  ["one that is shorter, and clears the line", "100 left\r\u001b[K99", START, "\u001b[K99"],
  ["one that clears the line before it goes back", "100 left\u001b[2K\r99", START, "99"],
  ["line ends of Windows", "one\r\ntwo\r\n", START, "one\r\ntwo\r\n"],
  ["a line that the cursor has gone back on, and nothing has overwritten", "100%\r", START, "100%\r"],
  ["each line by itself", "1\r2\n3\r4", START, "2\n4"],
  ["characters of two cells", "進\r12", START, "12"],
  ["too few cells for them", "進\r1", START, "進\r1"],
  ["a bar of blocks", "█░░\r██░\r███", START, "███"],
  ["colours of a bar", `${RED}10%${PLAIN}\r${GREEN}20%${PLAIN}`, START, `${GREEN}20%${PLAIN}`],
  ["a colour that continues", `${RED}10%\r20%`, START, `${RED}20%`],
  ["a colour that was changed and continues", `${RED}10%${GREEN}\r20%${PLAIN}`, START, `${RED}${GREEN}20%${PLAIN}`],
  ["anything that moves the cursor elsewhere", "one\r\u001b[1Atwo\rfour", START, "one\r\u001b[1Atwo\rfour"],
])("removeOverwritten: %s", (_name, text, cursor, shown) => {
  expect(removeOverwritten(text, cursor).text).toBe(shown);
});

test("completeLength excludes incomplete control sequences and characters", () => {
  const wholes = ["a\u001b", "a\u001b[", "a\u001b[3", "a\u001b[38;5", "a\ud83d", "a"].map(completeLength);
  expect(wholes).toEqual([1, 1, 1, 1, 1, 1]);
  expect([`a${RED}`, "a👋"].map(completeLength)).toEqual([6, 3]);
});

/** A control sequence, or a character. */
const PRINTED = new RegExp(`${ESCAPE}\\[[0-9;]*[mK]|.`, "gs");

/** Returns the cells of a terminal after some output, each with its style. */
function screen(text: string): string[][] {
  const lines: string[][] = [[]];
  let column = 0;
  let styles: string[] = [];
  for (const [part] of text.matchAll(PRINTED)) {
    const line = lines.at(-1) ?? [];
    if (part === "\n") {
      lines.push([]);
      column = 0;
    } else if (part === "\r") column = 0;
    else if (part === "\u001b[K") line.length = Math.min(line.length, column);
    else if (part === PLAIN) styles = [];
    else if (part.startsWith("\u001b")) styles = [part];
    else {
      while (line.length < column) line.push(" ");
      line[column++] = styles.join("") + part;
    }
  }
  return lines;
}

test("the terminal looks the same for any output, however it is divided", async () => {
  const part = fc.constantFrom("a", "bc", "def", "\r", "\r", "\n", "\r\n", RED, GREEN, PLAIN, "\u001b[K");
  await fc.assert(
    fc.property(fc.array(fc.array(part, { maxLength: 12 }), { maxLength: 5 }), (windows) => {
      let cursor = START;
      let kept = "";
      for (const window of windows) {
        const shown = removeOverwritten(window.join(""), cursor);
        cursor = shown.cursor;
        kept += shown.text;
      }
      expect(screen(kept)).toEqual(screen(windows.flat().join("")));
    }),
    { numRuns: 2000 },
  );
});
