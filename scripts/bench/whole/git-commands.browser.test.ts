import { expect, test } from "vitest";
import { startBrowser } from "../browser.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { traceGit } from "./git-commands.ts";

test("a first task and a later turn in the console start few git commands, and a turn without changes only those of its checkpoints", async () => {
  await using browser = await startBrowser();
  const { first, later, unchanged } = await traceGit(browser, CHECKOUT, "edit=5");
  // The number varies slightly with the moment of the turn at which the page opens.
  expect(first.length, first.join("\n")).toBeLessThanOrEqual(56);
  expect(first.filter((command) => command.startsWith("config "))).toEqual([]);
  expect(later.length, later.join("\n")).toBeLessThanOrEqual(13);
  // The page also polls the branch.
  const ofTurn = unchanged.map((command) => command.split(" ")[0]).filter((name) => name !== "ls-remote" && name !== "for-each-ref");
  expect(ofTurn).toEqual(["status", "status"]);
});
