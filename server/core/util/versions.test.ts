import { expect, test } from "vitest";
import { isOlder } from "./versions.ts";

test.for([
  ["2.9.5", "2.38"],
  ["2.38", "2.38.1"],
  ["0.9.0", "v0.10.0"],
  ["1.2.0-beta.9", "1.2.0-beta.10"],
])("%s is older than %s", ([older = "", newer = ""]) => {
  expect([isOlder(older, newer), isOlder(newer, older)]).toEqual([true, false]);
});

test("omitted zeros make no difference", () => {
  expect([isOlder("2.38", "2.38.0"), isOlder("2.38.0", "2.38")]).toEqual([false, false]);
});
