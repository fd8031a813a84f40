import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import type { AutomationPage } from "#sdk";
import { withGithub } from "../../../server/features/automations/posts/testing/posting-gateway.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { DESK, expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

/** Checks a page in both themes, and on a phone. */
async function inspect(page: Page): Promise<void> {
  expect(await findingsInBothThemes(page), page.url()).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.setViewportSize(DESK);
}

async function open(path: string) {
  const { url } = await useGateway();
  return openConsole(await useBrowser(), `${url}/${path}`, { timezoneId: "Europe/Vienna" });
}

test("a workflow is made from an example, runs, and continues when a person approves it", async () => {
  const { page, complaints } = await open("automations");
  await page.getByRole("button", { name: "Plan, decide, do" }).click();
  await page.getByLabel("Agent of steps without their own").selectOption("echo");
  await page.getByText("In your time zone, Europe/Vienna").waitFor();
  expect(await page.locator(".planned-times time").count()).toBe(10);
  await inspect(page);
  await page.getByRole("button", { name: "New automation" }).click();

  await page.getByRole("heading", { name: "Next runs" }).waitFor();
  await page.getByRole("button", { name: "Run now: Pay off technical debt" }).press("Enter");
  await page.getByText("Needs your decision").waitFor();
  await inspect(page);
  await page.getByRole("link", { name: /^Show steps/ }).click();
  await page.getByText("Find the change that would simplify this code the most").waitFor();
  await inspect(page);
  await page.getByLabel("Comment for the next steps").fill("Be quick.");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.getByText("Approved by you").waitFor();
  await page.getByRole("link", { name: "Open session: work" }).click();
  await page.getByText("The plan is approved. Be quick.").first().waitFor();
  expect(complaints).toEqual([]);
});

test("every trigger can be set, and a pattern that is none says so before the automation is saved", async () => {
  const { page, complaints } = await open("automations/new");
  await page.getByLabel("Name").fill("Look in");
  await page.getByLabel("What should the agent do?").fill("Look at ");
  await page.getByRole("button", { name: "At an event" }).click();
  await page.getByRole("button", { name: "event.subject" }).click();
  expect(await page.getByLabel("What should the agent do?").inputValue()).toBe("Look at {{event.subject}}");

  await page.getByRole("button", { name: "At a time" }).click();
  await page.getByLabel("Repeat").selectOption("cron");
  await page.getByRole("textbox", { name: "Cron pattern" }).fill("0 99 * * *");
  await page.getByText(/must be a cron pattern/).waitFor();
  await page.getByRole("textbox", { name: "Cron pattern" }).fill("0 7 * * *");
  await page.getByLabel("Time zone").selectOption("UTC");
  // In winter or in summer.
  await page
    .getByText(/^0[89]:00$/)
    .first()
    .waitFor();

  await page.getByRole("button", { name: "At an interval" }).click();
  await page.getByLabel("Every", { exact: true }).fill("30");
  await page.getByLabel("Unit").selectOption("60");
  await page.getByLabel("Only in some hours of the day").check();
  await page.getByRole("checkbox", { name: "Sunday" }).uncheck();
  await page.getByRole("button", { name: "When a service calls" }).click();
  await page.getByLabel("Send me the answer").selectOption("findings");
  await inspect(page);
  await page.getByRole("button", { name: "New automation" }).click();

  await page.getByText("Every 30 minutes, 08:00 to 18:00 on Mon, Tue, Wed, Thu, Fri, Sat").waitFor();
  const address = page.getByRole("textbox", { name: "Address for the service" });
  const before = await address.inputValue();
  expect(before).toMatch(/\/hooks\//);
  await page.getByRole("button", { name: "Replace the address" }).click();
  await expect.poll(() => address.inputValue()).not.toBe(before);
  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByRole("button", { name: "Pause" }).click();
  await page.getByText("Paused").waitFor();
  // The browser reports the rejected pattern.
  expect(complaints).toEqual([expect.stringContaining("400")]);
});

test("the triage example answers on the issue, and its run leads to the comment", async () => {
  const gateway = await startTestGateway({ config: { integrationNetworks: ["127.0.0.1"] } });
  const { threads, api } = await withGithub(gateway);
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/automations`);
  await page.getByRole("button", { name: "Triage issues" }).click();
  await page.getByRole("combobox", { name: /^Agent/ }).selectOption("echo");
  await page.getByLabel("Secret for signatures").fill("secret");
  await page.getByLabel("Only in this repository").fill("acme/website");
  await inspect(page);
  await page.getByRole("button", { name: "New automation" }).click();
  await page.getByText("It has not run yet.").waitFor();
  const [automation] = (await api<AutomationPage>("GET", "/automations")).items;
  expect(automation?.github).toMatchObject({ post: "comment", labels: expect.arrayContaining(["bug"]), repository: "acme/website" });
  threads.hook = { url: automation?.webhookUrl ?? "", secret: "secret" };
  await threads.openIssue(7);
  const url = await page.getByRole("link", { name: "Posted at GitHub" }).getAttribute("href");
  expect(threads.threads.get(7)?.comments).toMatchObject([{ html_url: url }]);
  await inspect(page);
  expect(complaints).toEqual([]);
});

test("a cancelled run is run again, and a daily limit holds it", async () => {
  const { page, complaints } = await open("automations");
  await page.getByRole("button", { name: "Plan, decide, do" }).click();
  await page.getByLabel("Agent of steps without their own").selectOption("echo");
  await page.locator("summary", { hasText: "Limits and exceptions" }).click();
  await page.getByLabel("Most runs per day").fill("1");
  await page.getByRole("button", { name: "New automation" }).click();
  await page.getByRole("heading", { name: "Next runs" }).waitFor();
  await page.getByRole("button", { name: /^Run now/ }).click();
  await page.getByText("Needs your decision").waitFor();
  await page.getByRole("button", { name: "Cancel run" }).click();
  await page.getByRole("button", { name: "Run again" }).click();
  await page.getByText("The daily limit is reached.").waitFor();
  await page.getByRole("button", { name: "Cancel run" }).click();
  await page.getByRole("button", { name: "Run again" }).waitFor();
  await inspect(page);
  expect(complaints).toEqual([]);
});

test("the retention of the tenant and of an automation is saved after its preview", async () => {
  let ahead = 0;
  const gateway = await startTestGateway({ now: () => Date.now() + ahead });
  await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "echo", name: "Old work" } });
  const created = await gateway.request("POST", "/api/v1/automations", { body: { name: "Nightly", agentType: "echo", prompt: "Go" } });
  ahead = 40 * 86_400_000;
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/retention`);
  const dialog = page.getByRole("dialog");
  await page.getByLabel("Delete after").fill("30");
  await page.getByRole("button", { name: "Preview and save" }).click();
  await dialog.getByText("Old work").waitFor();
  await dialog.getByRole("button", { name: "Save" }).click();
  await page.getByRole("status").getByText("deleted after 30 days").waitFor();

  await page.goto(`${gateway.url}/automations/${((await created.json()) as { id: string }).id}/edit`);
  await page.getByText("applies in any case: Sessions are deleted after 30 days").waitFor();
  await page.getByLabel("Archive after").fill("1");
  await page.getByRole("button", { name: "Save" }).click();
  await dialog.getByText("would archive 0 sessions").waitFor();
  await dialog.getByRole("button", { name: "Save" }).click();
  await page.getByRole("button", { name: "Run now: Nightly" }).waitFor();
  await page.getByText("Sessions are archived after 1 day without use.").waitFor();
  expect(complaints).toEqual([]);
});
