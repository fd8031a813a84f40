import { expect, test } from "vitest";
import { apiOf } from "../../../server/features/tenants/testing/test-tenants.ts";
import { IdentityGateway, PASSWORD, Person } from "../../../server/test/fixtures/identity-gateway.ts";
import { OauthApplication } from "../../../server/test/fixtures/oauth-application.ts";
import { useBrowser } from "../../testing/browser.ts";
import { addAuthenticator, DESK, expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("the first owner joins by the printed link, adds a passkey, signs in with it, and connects an application and a server", async () => {
  const gateway = await IdentityGateway.start({ WEBHOOK_ALLOW: "127.0.0.1,::1" });
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, `${gateway.url}/join#${gateway.ownerToken}`);
  const checkLayout = async () => {
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme });
      for (const viewport of [PHONE, DESK]) {
        await page.setViewportSize(viewport);
        await expectNoOverflow(page);
      }
    }
  };
  await page.getByLabel("Name").fill("Ada");
  await checkLayout();
  await page.getByLabel("Email address").fill("ada@example.com");
  await page.getByLabel("New password").fill(PASSWORD);
  await page.getByRole("button", { name: "Create account" }).click();
  await page.waitForURL(`${gateway.url}/`);
  await page.goto(`${gateway.url}/settings`);
  await page.getByText("ada@example.com · main · Owner").waitFor();
  await page.getByRole("link", { name: "Manage" }).click();

  await addAuthenticator(page);
  await page.getByRole("button", { name: "Add a passkey" }).click();
  await page.getByText("Added on").waitFor();
  await checkLayout();
  await page.getByRole("button", { name: "Sign out" }).click();
  await page.getByRole("heading", { name: "Sign in" }).waitFor();
  await checkLayout();
  await page.getByRole("button", { name: "Sign in with a passkey" }).click();
  await page.waitForURL(`${gateway.url}/`);

  const application = await OauthApplication.register(new Person(gateway.url), `${gateway.url}/account`);
  await page.goto(`${gateway.url}/authorize${application.query()}`);
  await page.getByLabel("Create sessions").uncheck();
  await page.getByRole("button", { name: "Allow" }).click();
  await page.getByText("main · session:read, session:write").waitFor();
  expect((await application.redeem(new URL(page.url()).searchParams.get("code") ?? "")).status).toBe(200);
  await page.getByRole("button", { name: "Revoke Editor" }).click();
  await page.getByRole("heading", { name: "Applications" }).waitFor({ state: "detached" });
  const stored = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie]));
  expect(stored).not.toMatch(/eyJ|session/);
  expect(complaints).toEqual([]);

  // The gateway is its own hosted MCP server. The sign-in ends before the browser returns from the consent.
  const ada = new Person(gateway.url);
  await ada.signIn("ada@example.com");
  await apiOf(gateway.url, await ada.token())("PUT", "mcp-servers/own", { url: `${gateway.url}/api/v1/mcp`, oauth: {} });
  await page.route(
    "**/settings/mcp-servers/own?*",
    (route) =>
      page
        .context()
        .clearCookies()
        .then(() => route.continue()),
    { times: 1 },
  );
  await page.goto(`${gateway.url}/settings/mcp-servers`);
  for (const name of ["Connect own", "Allow", "Sign in with a passkey"]) await page.getByRole("button", { name }).click();
  await page.getByRole("button", { name: "Reconnect own" }).waitFor();
  await page.waitForURL(`${gateway.url}/settings/mcp-servers`);
  await page.reload();
  await page.getByRole("button", { name: "Edit own" }).click();
  expect(await page.getByLabel("Issuer").inputValue()).toContain(gateway.url);
});
