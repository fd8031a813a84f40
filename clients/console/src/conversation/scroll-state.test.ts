import { expect, test } from "vitest";
import { isBackAtEnd, isMovedUp, scrollsUp } from "./scroll-state.ts";

const at = (scrollTop: number, scrollHeight = 2000) => ({ scrollTop, scrollHeight, clientHeight: 500, clientWidth: 400 });

test.each([
  ["a slow drag while the text grows", at(1495, 2020), true, true],
  ["a jump of the browser's search", at(300), false, true],
  ["a correction after the text was shorter for a moment", at(1200, 2020), false, false],
  ["a click that folds something", at(1200, 1700), true, false],
])("leaving the end by %s", (_, now, isGesture, expected) => {
  expect(isMovedUp(at(1500), now, isGesture)).toBe(expected);
});

test.each([
  ["a move down to the last lines", at(1000), at(1480), true],
  ["a move down to where the end just was", at(1000), at(1500, 2300), true],
  ["a move down to the middle", at(1000), at(1200), false],
  ["the first pixel of a move up", at(1500), at(1499), false],
  ["content that is added above", at(1480), at(1780, 2300), false],
  ["a rewind", at(1000), at(400, 900), true],
])("returning to the end by %s", (_, before, now, expected) => {
  expect(isBackAtEnd(before, now)).toBe(expected);
});

test.each([
  ["a log that was scrolled", 100, 0, true],
  ["an output within it that is at its start", 100, 0, true],
  ["an output within it that was scrolled", 100, 5, false],
  ["a log that fits the screen", 0, 0, false],
])("the wheel over %s", (_, logTop, outputTop, expected) => {
  const log = { scrollTop: logTop, parentElement: { scrollTop: 50, parentElement: null } };
  const output = { scrollTop: outputTop, parentElement: log };
  expect(scrollsUp({ scrollTop: 0, parentElement: output }, log)).toBe(expected);
});
