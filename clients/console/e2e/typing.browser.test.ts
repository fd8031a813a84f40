import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { DiminuendoClient, RestClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { retentionSettings } from "../../shared/retention.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { startRelay } from "../../testing/tcp-relay.ts";
import { openConsole, waitUntilRead } from "./console-page.ts";

/** Has the keys that answer a request, open another page or press a button. */
const KEYS = "no 1.2 jk?/";

/** Types without a pause until something has happened, and returns the text. */
async function typeDuring(page: Page, events: () => Promise<void>): Promise<string> {
  let [text, isOver] = ["", false];
  const type = async () => {
    await page.keyboard.type(KEYS, { delay: 20 });
    text += KEYS;
  };
  await type();
  const over = events().finally(() => {
    isOver = true;
  });
  while (!isOver) await type();
  await over;
  await type();
  return text;
}

test("every key ends up in a field through a turn's end, a permission request, a reconnect and a restart", async () => {
  const gateway = await GatewayProcess.start();
  const proxy = await startRelay(gateway.url);
  const { page } = await openConsole(await useBrowser(), proxy.url);
  await page.getByRole("textbox", { name: "Describe a task" }).fill("/hello Ada");
  await page.keyboard.press("Enter");
  const permission = page.getByRole("region", { name: "May the agent do this?" });
  await permission.waitFor();
  // The request has left the focus in the empty field.
  await page.keyboard.type("/hello Eve");
  await page.keyboard.press("Control+Enter");
  await page.getByRole("button", { name: "Edit: /hello Eve" }).click();
  const address = page.url();
  const sessionId = address.slice(-36);
  const client = new DiminuendoClient({ url: gateway.url });
  await client.connect();

  const text = await typeDuring(page, async () => {
    const joined = await client.joinSession({ sessionId });
    const next = new Promise((resolve) => client.on("turn_started", resolve));
    await client.answerQuestion({ sessionId, requestId: joined.pendingRequests[0]?.requestId ?? "", optionId: "allow" });
    await next;
    client.close();
    await page.locator(".prompt", { hasText: "/hello Eve" }).waitFor();
    await permission.waitFor();
    await waitUntilRead(page);
    proxy.cut();
    await waitUntilRead(page);
    await page.getByText("Reconnecting").waitFor({ state: "detached" });
    expect(await permission.count()).toBe(1);
    await gateway.restart();
    await page.getByText("The gateway was restarted while the turn ran.").waitFor();
  });
  const composer = page.locator(".composer textarea");
  expect([await composer.inputValue(), page.url()]).toEqual([text, address]);
  await page.getByText("It has started with its old text").waitFor();

  await page
    .getByRole("button", { name: /^Rewind/ })
    .last()
    .click();
  await page.getByRole("dialog").getByRole("button", { name: "Rewind" }).click();
  await expect.poll(() => composer.inputValue()).toBe(`${text}\n\n/hello Eve`);
});

test("an editor takes numbers as they are typed, asks before it is left, and warns of another change", async () => {
  const { url } = await useGateway();
  const rest = new RestClient({ url });
  const triggers = [{ type: "schedule" as const, cron: "0 9 1 * *", timeZone: "UTC" }];
  const { id: automationId } = (await rest.automations.create({ body: { name: "Old", prompt: "First", triggers } })).body;
  const { page } = await openConsole(await useBrowser(), `${url}/automations/${automationId}`);
  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByText("Edit", { exact: true }).click();
  const day = page.getByLabel("Day", { exact: true });
  await day.press("End");
  await day.press("Backspace");
  await day.pressSequentially("25");

  const questions: string[] = [];
  page.on("dialog", (question) => {
    questions.push(question.message());
    void question.dismiss();
  });
  const address = page.url();
  await page.getByRole("link", { name: "New task" }).click();
  await page.evaluate(() => history.back());
  await expect.poll(() => questions.length).toBe(2);
  await expect.poll(() => page.url()).toBe(address);
  expect(await day.inputValue()).toBe("25");

  await rest.automations.update({ automationId, body: { prompt: "Second" } });
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByText("Somebody else has changed this in the meantime: prompt.").waitFor();
  expect((await rest.automations.read({ automationId })).body.prompt).toBe("Second");
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByRole("heading", { name: "Next runs", level: 2 }).waitFor();

  await page.goto(`${url}/settings/webhooks`);
  await page.getByRole("button", { name: "Add a webhook" }).click();
  await page.keyboard.type("https://example.com");
  for (let count = 0; count < 3; count++) await page.keyboard.press("Escape");
  expect([questions.length, await page.getByLabel("URL").inputValue()]).toEqual([5, "https://example.com"]);
});

test("a link in a dialog asks before it discards typed text, and settings warn of a change in another tab", async () => {
  const { url } = await useGateway();
  const rest = new RestClient({ url });
  const { page } = await openConsole(await useBrowser(), `${url}/settings/repositories`);
  await page.getByRole("button", { name: "Add a repository" }).click();
  await page.getByLabel("Location").selectOption("git");
  await page.getByLabel("URL").fill("https://example.com/shop.git");
  const follow = () => page.getByRole("link", { name: "Manage credentials" }).click();
  page.once("dialog", (question) => void question.dismiss());
  await follow();
  expect(await page.getByLabel("URL").inputValue()).toBe("https://example.com/shop.git");
  page.once("dialog", (question) => void question.accept());
  await follow();
  await page.getByRole("dialog").waitFor({ state: "detached" });

  await page.goto(`${url}/settings/retention`);
  await page.getByText("Retention is off.").waitFor();
  await rest.tenantSettings.update({ body: { settings: retentionSettings({ deleteAfterDays: 90 }) } });
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByText("Somebody else has changed this in the meantime").waitFor();
});
