import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole } from "./console-page.ts";

const nameOf = (page: Page) => page.getByRole("heading", { level: 1 });

test("sessions are found, opened and stopped without a mouse", async () => {
  const { url } = await useGateway();
  const client = new DiminuendoClient({ url });
  await client.connect();
  for (const name of ["Oldest", "Middle", "Café menu"]) {
    const { session } = await client.createSession({ agentType: "coding-agent", name });
    if (name === "Oldest") await client.runTurn({ sessionId: session.id, text: "/hello Ada" });
    // Sessions of the same millisecond have no order.
    await expect.poll(() => Date.now()).toBeGreaterThan(Date.parse(session.updatedAt));
  }
  client.close();
  const { page, complaints } = await openConsole(await useBrowser(), `${url}/settings`);
  await page.getByRole("link", { name: "Café menu" }).waitFor();

  // The session that waits is first in the list, then the latest.
  await page.keyboard.press("j");
  await nameOf(page).filter({ hasText: "Oldest" }).waitFor();
  await page.keyboard.press("j");
  await nameOf(page).filter({ hasText: "Café menu" }).waitFor();
  await page.keyboard.press("k");
  await nameOf(page).filter({ hasText: "Oldest" }).waitFor();

  // Escape in the search field is not for the agent.
  const search = page.getByRole("searchbox", { name: "Find a session" });
  await search.press("Escape");
  await search.press("Escape");
  const permission = page.getByRole("region", { name: "May the agent do this?" });
  await permission.focus();
  expect(await permission.count()).toBe(1);
  // The clock stands still, so that both come within a second on a busy machine too.
  await page.evaluate(() => {
    const now = performance.now();
    performance.now = () => now;
  });
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await page.evaluate(() => Reflect.deleteProperty(performance, "now"));
  await page.getByText(/^Stopped ·/).waitFor();

  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Sessions, messages, files and commands" }).fill("midd");
  await page.keyboard.press("Enter");
  await nameOf(page).filter({ hasText: "Middle" }).waitFor();

  // A key that comes before the dialog is there is not for the page. The gateway also finds names without their accents.
  await page.getByRole("log").focus();
  await page.evaluate(() => {
    for (const init of [{ key: "k", ctrlKey: true }, { key: "n" }])
      dispatchEvent(new KeyboardEvent("keydown", { ...init, cancelable: true }));
  });
  await page.getByRole("combobox", { name: "Sessions, messages, files and commands" }).fill("cafe");
  await page.getByRole("option", { name: "Café menu" }).waitFor();
  await page.keyboard.press("Escape");
  await nameOf(page).filter({ hasText: "Middle" }).waitFor();

  await page.getByRole("log").focus();
  await page.keyboard.press("/");
  await page.keyboard.type("cafe");
  await page.getByRole("heading", { name: "Found" }).waitFor();
  await page.getByRole("link", { name: "Café menu" }).waitFor();
  expect(await page.getByRole("link", { name: "Middle" }).count()).toBe(0);

  await page.getByRole("log").focus();
  await page.keyboard.press("Shift+?");
  await page.getByRole("dialog", { name: "Keyboard" }).waitFor();
  await page.keyboard.press("n");
  await page.keyboard.press("Escape");
  await nameOf(page).filter({ hasText: "Middle" }).waitFor();
  await page.keyboard.press("n");
  await page.waitForFunction(() => document.activeElement?.tagName === "TEXTAREA");
  expect(page.url()).toBe(`${url}/`);
  expect(complaints).toEqual([]);
});

test("Alt with the arrow keys reaches each turn, also those that are too short to scroll", async () => {
  const { url } = await useGateway();
  const client = new DiminuendoClient({ url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "echo" });
  for (const text of ["one", "two", "three"]) await client.runTurn({ sessionId: session.id, text, whenBusy: "queue" });
  client.close();
  const { page } = await openConsole(await useBrowser(), `${url}/s/${session.id}`);
  await page.locator(".turn").nth(2).waitFor();
  const focused = () => page.evaluate(() => document.activeElement?.closest(".turn")?.querySelector("h2")?.textContent ?? "none");
  const reached: string[] = [];
  for (const key of ["ArrowUp", "ArrowDown", "ArrowDown", "ArrowDown", "ArrowUp"]) {
    await page.keyboard.press(`Alt+${key}`);
    reached.push(await focused());
  }
  expect(reached).toEqual(["one", "two", "three", "three", "two"].map((text) => expect.stringContaining(text)));
});
