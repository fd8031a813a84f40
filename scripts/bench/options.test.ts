import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { parseOptions } from "./options.ts";

const ROWS = readdirSync(new URL("rows/", import.meta.url)).map((name) => name.slice(0, -3));

test("the default rows are first among all rows", () => {
  const { rows } = parseOptions(["--all"], ROWS);
  expect(rows.toSorted()).toEqual(ROWS.toSorted());
  expect(parseOptions([], ROWS)).toMatchObject({ rows: rows.slice(0, 4), baseline: undefined });
  expect(parseOptions(["growth"], ROWS).rows).toEqual(rows.slice(11, 14));
});

test.each([
  ["strem turns", "Unknown row strem. Available rows: "],
  ["--minutes 0", "above 0"],
  ["--tiny rooms", "applies only"],
  ["--write start", "only to the default rows"],
  ["--write --tiny", "at their full size"],
])("%s is rejected", (line, message) => {
  expect(() => parseOptions(line.split(" "), ROWS)).toThrow(message);
});
