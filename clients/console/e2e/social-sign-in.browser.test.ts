import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { startDirectory } from "../../../server/test/fixtures/company-directory.ts";
import { IdentityGateway, PASSWORD } from "../../../server/test/fixtures/identity-gateway.ts";
import { operator } from "../../../server/test/fixtures/operator-command.ts";
import { SocialServices } from "../../../server/test/fixtures/social-services.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("an invited person joins with GitHub, a stranger learns what is missing, and an account with codes is asked for one", async () => {
  const services = await SocialServices.start();
  const gateway = await IdentityGateway.start({ ...services.env, SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1" });
  const owner = await gateway.owner();
  const token = await owner.invite("kim@acme.example");
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/sign-in`);
  let user = { id: 1, emails: [{ email: "kim@acme.example", primary: true, verified: true, visibility: "private" }] };
  await page.route("https://github.com/**", (route) =>
    route.fulfill({ status: 302, headers: { location: services.authorize("github", route.request().url(), user) } }),
  );
  const button = page.getByRole("button", { name: "Continue with GitHub" });
  await button.click();
  await page.getByRole("alert").getByText("Open the link of your invitation").waitFor();
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);

  await page.goto(`${gateway.url}/join#${token}`);
  await button.click();
  await page.waitForURL(`${gateway.url}/`);
  await page.goto(`${gateway.url}/account`);
  await page.getByRole("heading", { name: "Linked accounts" }).waitFor();
  expect(await page.getByRole("button", { name: /Turn on|Change password/ }).count()).toBe(0);
  await page.getByRole("button", { name: "Sign out" }).first().click();
  await button.waitFor();

  user = { id: 2, emails: [{ email: "ada@example.com", primary: true, verified: true, visibility: "private" }] };
  await button.click();
  await page.getByRole("alert").getByText("link GitHub on your account page").waitFor();
  await page.goto(`${gateway.url}/account`);
  await page.locator("input[name=email]").fill("ada@example.com");
  await page.locator("input[name=password]").fill(PASSWORD);
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Link GitHub" }).click();
  await page.getByRole("button", { name: "Remove" }).waitFor();
  await expectNoOverflow(page);
  await page.getByRole("button", { name: "Sign out" }).first().click();
  await button.waitFor();

  const { totpURI } = (await owner.auth("two-factor/enable", { password: PASSWORD })).body;
  const codes = new TOTP({ secret: new URL(totpURI).searchParams.get("secret") ?? "" });
  await owner.auth("two-factor/verify-totp", { code: codes.generate() });
  await page.goto(`${gateway.url}/account`);
  await button.click();
  await page.locator("input[name=code]").fill(codes.generate({ timestamp: Date.now() + 30_000 }));
  await page.keyboard.press("Enter");
  await page.getByText("ada@example.com").waitFor();
  expect(page.url()).toBe(`${gateway.url}/account`);
  expect(complaints).toEqual([]);

  // Beyond the tenant's maximum age, the browser still has its session, and must not bounce between the console and this page.
  await operator(gateway, "domains", "confirm", "acme.example");
  await (await startDirectory(gateway, owner, "acme")).setRules({ maxAgeMinutes: 5 });
  gateway.ageSessions();
  await page.goto(gateway.url);
  await page.getByRole("status").getByText("older than this tenant allows").waitFor();
});
