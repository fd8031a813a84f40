import { expect, test } from "vitest";
import { ifUnchanged } from "./unchanged.ts";

test("an editor replaces somebody else's change only after a warning about that version", async () => {
  const shown = { name: "a", testCommand: "b", runs: 1 };
  const save = (changes: object, etag: string) =>
    ifUnchanged(shown, Promise.resolve({ body: { ...shown, ...changes }, etag }), { name: "x", testCommand: "b" });
  expect(await save({ runs: 2 }, '"1"')).toEqual({ ifMatch: '"1"' });
  await expect(save({ testCommand: "c" }, '"2"')).rejects.toThrow("in the meantime: test command.");
  await expect(save({ testCommand: "d" }, '"3"')).rejects.toThrow("Somebody else");
  expect(await save({ testCommand: "d" }, '"3"')).toEqual({ ifMatch: '"3"' });
});
