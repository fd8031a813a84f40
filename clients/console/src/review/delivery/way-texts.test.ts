import { expect, test } from "vitest";
import { switchCommand } from "./way-texts.ts";

test("a branch name cannot add to the command that people copy", () => {
  expect(switchCommand("diminuendo/fix-1a")).toBe("git switch diminuendo/fix-1a");
  expect(switchCommand("a';$(b)")).toBe("git switch 'a'\\'';$(b)'");
});
