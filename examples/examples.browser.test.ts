import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { findings } from "../clients/console/e2e/accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "../clients/console/e2e/console-page.ts";
import { useBrowser } from "../clients/testing/browser.ts";

/** Runs the command of an example's README. Returns a function that opens its page. */
async function start(example: string): Promise<() => Promise<Page>> {
  const readme = await readFile(join(import.meta.dirname, example, "README.md"), "utf8");
  const [, program = ""] = /```sh\nnode (\S+)\n```/.exec(readme) ?? [];
  const options = { cwd: join(import.meta.dirname, ".."), env: { ...process.env, PORT: "0" } };
  const child = spawn(process.execPath, [program], { ...options, stdio: ["ignore", "pipe", "inherit"] });
  const exit = once(child, "exit");
  onTestFinished(async () => {
    child.kill();
    await exit;
  });
  for await (const line of createInterface(child.stdout)) {
    if (!line.startsWith("Open ")) continue;
    return async () => {
      const { page, complaints } = await openConsole(await useBrowser(), line.slice("Open ".length));
      onTestFinished(async () => {
        expect(complaints).toEqual([]);
        await page.close();
      });
      return page;
    };
  }
  throw new Error(`${program} has ended without an address.`);
}

async function expectUsable(page: Page): Promise<void> {
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);
}

test("in the support chat, the agent answers, and the conversation survives a reload and is private", async () => {
  const page = await (await start("support-chat"))();
  await page.getByLabel("Your question").fill("When are you <b>open</b>?");
  await page.getByRole("button", { name: "Send" }).click();
  await page.getByText("We are open Monday to Saturday").waitFor();
  await page.reload();
  await expect
    .poll(async () => (await page.locator(".bubble").allTextContents()).slice(1))
    .toEqual(["When are you <b>open</b>?", "We are open Monday to Saturday, from 9 to 18."]);
  await expectUsable(page);
  await page.context().clearCookies();
  await page.reload();
  await page.getByRole("button", { name: "Send", disabled: false }).waitFor();
  expect(await page.locator(".bubble").count()).toBe(1);
});

test("the dashboard draws samples as they arrive, and counts who is watching", async () => {
  const open = await start("dashboard");
  const page = await open();
  await open();
  await page.getByText("2 watching").waitFor();
  await expect.poll(() => page.locator("polyline").first().getAttribute("points")).toMatch(/^[\d.]+,[\d.]+ [\d.]+,[\d.]+/);
  expect(await page.locator(".value").last().textContent()).toMatch(/^[1-9][\d.]* MiB$/);
  await expectUsable(page);
});

test("in the game, players take turns, and a spectator sees who has won", async () => {
  const open = await start("game");
  const [red, yellow] = [await open(), await open()];
  const column = (page: Page, number: number) => page.getByRole("button", { name: `Column ${number}:` });
  for (const [move, number] of [1, 2, 1, 2, 1, 2, 1].entries()) {
    const [player, other] = move % 2 === 0 ? [red, yellow] : [yellow, red];
    if (move === 2) {
      await column(other, 7).click();
      await other.getByText("It is not your turn.").waitFor();
    }
    await column(player, number).click();
    await expect.poll(() => other.locator(".cell.red, .cell.yellow").count()).toBe(move + 1);
  }
  const spectator = await open();
  await spectator.getByText("Red wins").waitFor();
  expect(await spectator.locator(".winning").count()).toBe(4);
  await expectUsable(spectator);
  await yellow.getByRole("button", { name: "Play again" }).click();
  await red.getByText("Red to play").waitFor();
});
