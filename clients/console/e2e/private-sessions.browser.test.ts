import { expect, test } from "vitest";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("a person starts a private session, invites a member, and finds it in the tenant's list", async () => {
  const gateway = await GatewayProcess.start();
  const headers = { "content-type": "application/json" };
  await fetch(`${gateway.url}/api/v1/members`, { method: "POST", headers, body: JSON.stringify({ userId: "jonas", role: "member" }) });
  const { page, complaints } = await openConsole(await useBrowser(), gateway.url, { viewport: PHONE });
  await page.getByRole("button", { name: /^Options/ }).click();
  await page.getByRole("button", { name: "Private session" }).click();
  await page.locator(".task-card textarea").fill("Plan the salaries");
  await expectNoOverflow(page);
  await page
    .locator(".task-card")
    .getByRole("button", { name: /^(Send|Start)/ })
    .click();
  await page.locator(".page-header").getByText("Private", { exact: true }).waitFor();
  await page.getByRole("button", { name: "More actions" }).first().click();
  await page.getByRole("button", { name: "Who can see it" }).click();
  await page.getByLabel("Email address of a member").fill("jonas");
  await page.getByRole("button", { name: "Invite" }).click();
  await page.getByRole("button", { name: "Remove", exact: true }).waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);

  await page.goto(`${gateway.url}/settings/private-sessions`);
  await page.getByRole("button", { name: "Open", exact: true }).waitFor();
  await page.getByRole("radio", { name: "Private" }).click();
  await expect.poll(async () => (await fetch(`${gateway.url}/api/v1/settings`)).text()).toContain("private");
  await expectNoOverflow(page);
  expect(complaints).toEqual([]);
});
