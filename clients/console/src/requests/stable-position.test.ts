import { expect, test } from "vitest";
import { READING_MS, StablePosition } from "./stable-position.ts";

test("a request can be answered only after it has stayed in one place for a while", () => {
  const place = new StablePosition();
  expect(place.isAt("top", 0)).toBe(false);
  expect(place.isAt("top", READING_MS - 1)).toBe(false);
  expect(place.isAt("top", READING_MS)).toBe(true);
  // The card above has gone, at the moment of the click.
  expect(place.isAt("above", READING_MS + 1)).toBe(false);
  expect(place.isAt("above", 2 * READING_MS)).toBe(false);
  expect(place.isAt("above", 2 * READING_MS + 1)).toBe(true);
});
