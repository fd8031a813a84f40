import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { apiOf } from "../../../server/features/tenants/testing/test-tenants.ts";
import { IdentityGateway, PASSWORD, Person } from "../../../server/test/fixtures/identity-gateway.ts";
import { startMailServer } from "../../../server/test/fixtures/mail-server.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole } from "./console-page.ts";
import { openAs } from "./open-as.ts";

const EMAIL = "ada@example.com";

async function open(url: string) {
  const { page } = await openConsole(await useBrowser(), url);
  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const signIn = async (password = PASSWORD) => {
    await page.getByLabel("Email address").fill(EMAIL);
    await page.getByLabel("Password").fill(password);
    await press("Sign in");
  };
  return { page, press, signIn };
}

test("a forgotten password is reset from the sign-in page, in the tab that asked for the link", async () => {
  const mail = await startMailServer();
  mail.accept();
  const gateway = await IdentityGateway.start({ SMTP_URL: mail.url });
  await gateway.owner();
  const { page, press, signIn } = await open(`${gateway.url}/sign-in`);
  await page.getByRole("link", { name: "Forgot your password?" }).click();
  await page.getByRole("heading", { name: "Reset your password" }).waitFor();
  await page.getByLabel("Email address").fill(EMAIL);
  await press("Send a link");
  const link = () => /http\S+reset-password#[\w-]+/.exec(mail.messages.join("\n").replace(/=\r?\n/g, ""))?.[0];
  await expect.poll(link).toBeDefined();
  await page.goto(link() ?? "");
  await page.getByLabel("New password").fill("purple tractor window lantern");
  await press("Change password");
  await page.getByText("Your password was changed.").waitFor();
  await page.getByRole("link", { name: "Sign in" }).click();
  await signIn("purple tractor window lantern");
  await page.waitForURL(`${gateway.url}/`);
});

test("a backup code signs in after a used code and six wrong ones", async () => {
  const gateway = await IdentityGateway.start();
  const ada = await gateway.owner();
  const { totpURI, backupCodes } = (await ada.auth("two-factor/enable", { password: PASSWORD })).body;
  const used = new TOTP({ secret: new URL(totpURI).searchParams.get("secret") ?? "" }).generate();
  await ada.auth("two-factor/verify-totp", { code: used });
  const { page, press, signIn } = await open(`${gateway.url}/sign-in`);
  await signIn();
  const enter = async (code: string) => {
    await page.getByRole("textbox", { name: /code/i }).fill(code);
    await press("Confirm");
  };
  await enter(used);
  await page.getByText("The code was used already.").waitFor();
  await press("Use a backup code");
  for (let count = 0; count < 6; count += 1) {
    await enter(`wrong-${count}`);
    expect(await page.getByRole("alert").innerText()).toBe("Invalid backup code");
  }
  await enter(backupCodes[0]);
  await page.waitForURL(`${gateway.url}/`);
});

test("a member joins with the invited address, learns why a second invitation changes no role, and can sign out once removed", async () => {
  const gateway = await IdentityGateway.start();
  const ada = await gateway.owner();
  const { page, press } = await open(`${gateway.url}/join#${await ada.invite("mia@example.com")}`);
  expect(await page.getByLabel("Email address").inputValue()).toBe("mia@example.com");
  await page.getByLabel("Name").fill("Mia");
  await page.getByLabel("New password").fill(PASSWORD);
  await press("Create account");
  await page.waitForURL(`${gateway.url}/`);
  const api = apiOf(gateway.url, await ada.token());
  await api("PUT", "billing/budget", { prices: { echo: { reserve: "1", outputTokens: "1" } }, eachMember: { day: { hard: "10" } } });
  await page.goto(`${gateway.url}/settings/own-usage`);
  await page.getByText("Your limit is 10 credits a day.").waitFor();
  await page.goto(`${gateway.url}/join#${await ada.invite("mia@example.com", "admin")}`);
  await page.getByLabel("Password").fill(PASSWORD);
  await press("Sign in and join");
  await page.getByText("An invitation does not change your role").waitFor();
  await api("DELETE", "members/mia@example.com");
  await page.goto(gateway.url);
  await press("Sign out");
  await page.getByLabel("Password").waitFor();
});

test("a member stays if the sign-in for their erasure is cancelled", async () => {
  const gateway = await IdentityGateway.start();
  const ada = await gateway.owner();
  const mia = new Person(gateway.url);
  await mia.join(await ada.invite("mia@example.com"), "mia@example.com");
  gateway.ageSessions();
  const { page } = await openAs(ada, "/settings/members");
  await page.getByRole("button", { name: /Remove.*mia/ }).click();
  await page.getByLabel("Also erase").check();
  const remove = page.getByRole("dialog").getByRole("button", { name: "Remove" });
  const password = page.getByRole("dialog", { name: "Confirm that it is you" }).getByLabel("Password");
  await remove.click();
  await password.press("Escape");
  await page.getByRole("dialog").getByRole("alert").waitFor();
  await mia.token();
  await remove.click();
  await password.fill(PASSWORD);
  await password.press("Enter");
  await expect.poll(async () => (await mia.signIn("mia@example.com")).status).toBe(401);
});
