import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { checkedTerms, findPhrases, privateWords, STYLE_GUIDE } from "./check-terms.ts";

const guide = readFileSync(new URL(`../${STYLE_GUIDE}`, import.meta.url), "utf8");
const terms = checkedTerms(guide);
const words = checkedTerms(guide, "Checked words");

test.each([
  ['<Section title="Codes from an app">', "Codes from an app", "two-factor authentication"],
  ["<p>\n  It is deleted for\n  good.\n</p>", "for good", "permanently"],
  ['<p>\n  The turn goes{" "}\n  on.\n</p>', "goes on", "continue"],
  ["<h2>Role of a&nbsp;tenant&apos;s own</h2>", "Role of a tenant's own", "custom role"],
  ["/** Starts the agent anew. */", "anew", "again"],
  ["/**\n * Deletes it for\n * good.\n */", "for good", "permanently"],
  ["// The turn goes\n  // on.", "goes on", "continue"],
  ["const MOST_BYTES = 1;", "MOST_BYTES", "`MAX_…`"],
])("%j is reported", (text, phrase, standard) => {
  expect(findPhrases(text, terms)).toMatchObject([{ phrase, standard }]);
});

test.each([
  "The turn goes online.",
  "email domain",
  "traces/watch/anew.ndjson",
  "most_recent, ALMOST_FULL",
  // A word of the table that is not checked.
  "connection refused",
])("%j is not reported", (text) => {
  expect(findPhrases(text, terms)).toEqual([]);
});

test("findings are in the order of their lines, counted from 1", () => {
  expect(findPhrases("anew\n\nprocessor time", terms).map(({ line }) => line)).toEqual([1, 3]);
});

test("a style guide without the table is an error, so that the check cannot pass by accident", () => {
  expect(() => checkedTerms("## Terms\n\n| use | not |\n| --- | --- |\n| a | b |\n")).toThrow("Checked terms");
});

test("comments and private names are checked for words, other names and strings are not", () => {
  const source = ['const stop = { refusal: "refused" };', "  // Tells the client.", "this.#cloneAndTell();"].join("\n");
  expect(findPhrases(privateWords(source), words).map(({ line }) => line)).toEqual([2, 3]);
});
