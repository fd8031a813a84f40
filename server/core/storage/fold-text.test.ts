import { expect, test } from "vitest";
import { containsWords, foldText } from "./fold-text.ts";

test.each([
  ["Respect Retry-After", "retry respect", true],
  ["Überprüfe die Straße", "strasse uberpr", true],
  ["ÜBERPRÜFE", "überprüfe", true],
  ["Smørrebrød für Łódź", "smorrebrod lodz", true],
  ["ΟΔΟΣ", "οδός", true],
  ["İstanbul ve Iğdır", "istanbul igdir", true],
  ["がんばって", "がんば", true],
  ["Fix the login test", "login tests", false],
  ["Fix", "", true],
])("%j has the words of %j: %s", (name, query, expected) => {
  expect(containsWords(name, foldText(query).trim())).toBe(expected);
});
