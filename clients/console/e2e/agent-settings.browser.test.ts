import { expect, test } from "vitest";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("a task begins with the settings of its project and of the person, until they are reset", async () => {
  const gateway = await startTestGateway();
  const { page, complaints } = await openConsole(await useBrowser(), gateway.url);
  const dialog = page.getByRole("dialog");
  await page.getByRole("link", { name: "Settings" }).first().click();
  await page.getByRole("link", { name: "Projects" }).click();
  await page.getByRole("button", { name: "Create a project" }).click();
  await dialog.getByLabel("Name").fill("Website");
  await dialog.getByLabel("Agent of new sessions").selectOption("coding-agent");
  await dialog.getByLabel("Greeting").selectOption("Good day");
  await dialog.getByRole("button", { name: "Create a project" }).click();
  await page.getByRole("button", { name: "New task in Website" }).click();

  await page.getByRole("button", { name: /^Options/ }).click();
  await page.getByRole("button", { name: "All settings" }).click();
  await dialog.getByLabel("Mode").selectOption("Auto");
  await dialog.getByLabel("Comment").selectOption("Off");
  expect(await dialog.getByLabel("Greeting").locator("option:checked").textContent()).toBe("Default (Good day)");
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole("button", { name: "Use these settings" }).click();
  await page.getByRole("button", { name: "Mode Auto" }).waitFor();
  await page.getByRole("button", { name: "Options Website · Auto · Good day, Comment: Off", exact: true }).waitFor();
  await page.getByRole("textbox").fill("/plan");
  await page.getByRole("textbox").press("Enter");
  const mode = page.getByLabel("Mode", { exact: true }).first();
  expect([await mode.inputValue(), await page.getByLabel("Greeting").inputValue()]).toEqual(["auto", "good-day"]);

  await page.getByRole("button", { name: "Stop" }).waitFor({ state: "detached" });
  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByRole("button", { name: "Reset the agent's settings" }).click();
  await mode.locator("option:checked", { hasText: "Ask" }).waitFor({ state: "attached" });
  expect(complaints).toEqual([]);
});

test("a task that is sent before the agents are known gets the default agent", async () => {
  const gateway = await startTestGateway({ catalogue: new AgentCatalogue({ parrot: { runtime: "demo", script: "echo", default: true } }) });
  const { page } = await openConsole(await useBrowser(), gateway.url);
  const sent = Promise.withResolvers<void>();
  await page.route("**/api/v1/agents?*", (route) => sent.promise.then(() => route.continue()));
  await page.reload();
  await page.getByRole("textbox").fill("Hello");
  await page.getByRole("textbox").press("Enter");
  sent.resolve();
  await page.waitForURL("**/s/*");
  expect(await (await gateway.request("GET", "/api/v1/sessions")).json()).toMatchObject({ items: [{ agentType: "parrot" }] });
});
