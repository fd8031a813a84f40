import { expect, test } from "vitest";
import { IdentityGateway, PASSWORD } from "../../../server/test/fixtures/identity-gateway.ts";
import { startMailServer } from "../../../server/test/fixtures/mail-server.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("somebody without an invitation creates an account, and continues after opening the link in the email", {
  timeout: 400_000,
}, async () => {
  const mail = await startMailServer();
  mail.accept();
  const gateway = await IdentityGateway.start({ SMTP_URL: mail.url, SIGN_UP: "open" });
  await gateway.owner();
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, `${gateway.url}/sign-in`);
  await page.getByRole("link", { name: "Create account" }).click();
  await page.getByLabel("Name").fill("Mia");
  await page.getByLabel("Email address").fill("mia@example.com");
  await page.getByLabel("New password").fill(PASSWORD);
  await page.getByRole("button", { name: "Create account" }).click();
  await page.getByText("sent to mia@example.com").waitFor();
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  const linkIn = (message: string) => /To: mia@[\s\S]*?(http\S+verify-email#[\w.-]+)/.exec(message.replace(/=\r?\n/g, ""))?.[1];
  await expect.poll(() => mail.messages.flatMap((message) => linkIn(message) ?? [])).toHaveLength(1);
  const link = await openConsole(browser, mail.messages.flatMap((message) => linkIn(message) ?? [])[0] ?? "");
  await link.page.getByRole("button", { name: "Confirm" }).click();
  await link.page.getByText("Your address is confirmed.").waitFor();
  await page.getByRole("button", { name: "Continue" }).click();
  await page.waitForURL(`${gateway.url}/`);
  expect(complaints).toEqual([]);
});
