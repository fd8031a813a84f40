import { expect, test } from "vitest";
import { drainWarning, strandedTexts } from "./unstored-text.ts";

const holder = { unstoredSessions: ["one"] };

test("a drain has a warning while any gateway has unstored files", () => {
  expect([drainWarning(holder, [holder]), drainWarning({}, [{}, holder]), drainWarning({}, [{}])]).toEqual([
    expect.stringMatching(/only on its disk.*: one\./),
    expect.stringContaining("unavailable to other gateways"),
    null,
  ]);
});

test("only the last gateway of a disk names its sessions, and none if one runs on it", () => {
  const ended = ["new", "old"].map((name) => ({ gateway: { id: name, name }, ...holder }));
  expect(strandedTexts([{}], ended)).toEqual([expect.stringMatching(/^new has ended.*: one\.$/)]);
  expect(strandedTexts([holder], ended)).toEqual([]);
});
