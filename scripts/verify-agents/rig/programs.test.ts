import { expect, test } from "vitest";
import { matchesLock } from "./programs.ts";

const LOCKED = { "": {}, agent: { version: "2.0.0" }, "agent-arm64": { version: "2.0.0", optional: true } };

test.each([
  ["the locked versions", { agent: { version: "2.0.0" } }, true],
  ["another version", { agent: { version: "1.0.0" } }, false],
  ["another version of an optional package", { agent: { version: "2.0.0" }, "agent-arm64": { version: "1.0.0" } }, false],
  ["a missing package", {}, false],
])("an installation with %s", (_, installed, isCurrent) => {
  expect(matchesLock(installed, LOCKED)).toBe(isCurrent);
});
