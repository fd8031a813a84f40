import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useBrowser } from "../../clients/testing/browser.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { followTutorial } from "./tutorial.ts";

test("the steps of the tutorial show its pictures, and end with all tasks in the folder", { timeout: 300_000 }, async () => {
  const text = readFileSync(new URL("../../docs/start/tutorial.md", import.meta.url), "utf8");
  const pictures: string[] = [];
  const page = await (await (await useBrowser()).newContext()).newPage();
  const shop = await followTutorial(page, await temporaryFolder(), async (name) => void pictures.push(name));
  expect(pictures).toEqual(Array.from(text.matchAll(/images\/(.*?)\.png/g), ([, name]) => name));
  const log = execFileSync("git", ["log", "--first-parent", "--format=%s", "-5"], { cwd: shop, encoding: "utf8" });
  const subjects = log.trim().split("\n");
  expect(subjects.splice(3).sort()).toEqual(["Add a shipping fee", "Fix the cart total"]);
  expect(subjects.sort()).toEqual(["Apply a code at checkout", "Look up discount codes", "Reduce a total"]);
  expect(readFileSync(`${shop}/src/cart.js`, "utf8")).toContain("quantity = 1");
});
