import { expect, test } from "vitest";
import { findPlace } from "./match-place.ts";

const GAP = " ".repeat(300);
const TEXT = `Fix the Timeout${GAP}a timeout again${GAP}connect(): TIMEOUT after 5 s`;
const marked = (words: string[], context: string[] = []) => findPlace(TEXT, { words, context })?.spans.map((span) => TEXT.slice(...span));

test("the place with most of the words is found, and their context decides between equal ones", () => {
  expect(marked(["timeout"])).toEqual(["Timeout"]);
  expect(marked(["timeout"], ["again"])).toEqual(["timeout"]);
  expect(marked(["timeout", "connect()"], ["again"])).toEqual(["connect()", "TIMEOUT"]);
  expect(marked(["absent"], ["again"])).toBeUndefined();
});

test("a place without its context is not sure, because the right one may be folded", () => {
  expect([["after"], ["elsewhere"]].map((context) => findPlace(TEXT, { words: ["timeout"], context })?.isSure)).toEqual([true, false]);
});
