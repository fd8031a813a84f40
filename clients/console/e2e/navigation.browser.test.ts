import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { createRepository, git, registerRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("the choices of a task are remembered, and its session is listed by repository and marked until it is read", async () => {
  const folder = await createRepository();
  await git(folder, "branch", "next");
  const gateway = await startTestGateway({ env: { REPOSITORY_ROOTS: `*=${folder}` } });
  await registerRepository(gateway, { kind: "folder", location: folder, name: "shop" });
  const { page, complaints } = await openConsole(await useBrowser(), "about:blank");
  let questions = 0;
  page.on("request", (request) => {
    if (/\/agents\/.*\/settings$/.test(request.url())) questions++;
  });
  await page.goto(gateway.url);
  await page.getByLabel("Repository", { exact: true }).selectOption("shop");
  await page.getByLabel("Branch").selectOption("next");
  await page.getByLabel("Agent", { exact: true }).selectOption("coding-agent");
  await page.getByRole("button", { name: /^Options/ }).click();
  await page.getByRole("button", { name: "Mode Ask" }).click();
  await page.getByRole("button", { name: /^Auto\b(?!m)/ }).click();
  await expect.poll(() => questions).toBe(2);
  await page.reload();
  await page.getByRole("button", { name: "Options Auto" }).waitFor();
  expect(await page.getByLabel("Branch").inputValue()).toBe("next");
  const prepared = page.waitForResponse(/\/prepared-session$/);
  await page.getByRole("textbox").fill("/hello Ada");
  expect((await prepared).request().postDataJSON()).toMatchObject({ source: { ref: "next" }, settings: { modeId: "auto" } });
  await page.getByRole("textbox").press("Enter");
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  // Only the first visit and opening the modes have asked for the agent's settings.
  expect(questions).toBe(2);

  await page.getByRole("link", { name: "New task" }).click();
  const list = page.getByRole("navigation", { name: "Sessions" });
  const row = list.locator("section", { has: page.getByRole("heading", { name: "shop 1" }) }).getByRole("link");
  await row.getByText(/lines? added/).waitFor({ state: "attached" });
  await page.reload();
  expect(await row.textContent()).not.toContain("Unread");
  const client = new DiminuendoClient({ url: gateway.url });
  const [session] = (await client.connect().then(() => client.listSessions())).sessions;
  expect(session?.source?.ref).toBe("next");
  await client.runTurn({ sessionId: session?.id ?? "", text: "/plan" });
  client.close();
  await row.filter({ hasText: "Unread" }).waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await list.getByRole("button", { name: "shop 1" }).click();
  await list.getByRole("button", { name: "shop Unread 1", expanded: false }).click();
  await row.click();
  await page.getByRole("link", { name: "Settings" }).click();
  const settings = page.getByRole("navigation", { name: "Settings" });
  await settings.getByRole("group", { name: "Team" }).getByRole("link", { name: "Projects" }).click();
  expect(await row.textContent()).not.toContain("Unread");

  await page.setViewportSize(PHONE);
  await settings.getByRole("button", { name: "Team Projects" }).click();
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);
  await settings.getByRole("link", { name: "Repositories" }).click();
  await page.waitForURL("**/settings/repositories");
  expect(complaints).toEqual([]);
});
