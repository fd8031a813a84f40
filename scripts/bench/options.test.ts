import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { parseOptions } from "./options.ts";

const ROWS = readdirSync(new URL("rows/", import.meta.url)).map((name) => name.slice(0, -3));

test("the whole gateway is measured by default, and first among all rows", () => {
  const { rows } = parseOptions(["--all"], ROWS);
  expect(rows.toSorted()).toEqual(ROWS.toSorted());
  expect(parseOptions([], ROWS)).toMatchObject({ rows: rows.slice(0, 4), baseline: undefined });
  expect(parseOptions(["growth"], ROWS).rows).toEqual(rows.slice(4, 7));
});

test("rows of single parts do not install the baseline", () => {
  expect(parseOptions(["health", "fan-out"], ROWS)).toMatchObject({ rows: ["health", "fan-out"], baseline: "none" });
});

test.each([
  ["strem", "Unknown row strem"],
  ["--minutes 0", "above 0"],
  ["--tiny health", "applies only"],
])("%s is rejected", (line, message) => {
  expect(() => parseOptions(line.split(" "), ROWS)).toThrow(message);
});
