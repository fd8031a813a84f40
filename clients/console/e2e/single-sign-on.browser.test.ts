import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Page } from "../../../server/test/docs/page.ts";
import { CLIENT, CompanyProvider } from "../../../server/test/fixtures/company-provider.ts";
import { IdentityGateway, PASSWORD, Person } from "../../../server/test/fixtures/identity-gateway.ts";
import { operator } from "../../../server/test/fixtures/operator-command.ts";
import { CommandProcess } from "../../cli/testing/command-process.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("an owner sets up single sign-on as the manual says, and people sign in by a button", async () => {
  const gateway = await IdentityGateway.start({ SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1" });
  const owner = await gateway.owner();
  const employee = { sub: "7", email: "jonas@acme.example", name: "Jonas" };
  const { issuer } = await CompanyProvider.start(`${gateway.url}/auth/sso/callback/main.acme`, employee);
  const secret = join(gateway.process.dataDir, "secret");
  await writeFile(secret, `${CLIENT.clientSecret}\n`);
  const manual = await Page.read("docs/operate/sign-in.md");
  const wordsOf = (command: string) =>
    (
      manual
        .block("sh", command)
        .split("\n")
        .find((line) => line.startsWith(command)) ?? ""
    ).split(" ");
  const domain = wordsOf("diminuendo operator domains").slice(2, -2);
  expect(await operator(gateway, ...domain)).toMatchObject({ code: 0 });
  const setUp = wordsOf("diminuendo sign-in-providers set").slice(1);
  const given: Readonly<Record<string, string>> = { "https://login.acme.example": issuer, secret };
  const env = { DIMINUENDO_URL: gateway.url, DIMINUENDO_TOKEN: await owner.token() };
  const { code, errors } = await new CommandProcess(
    setUp.map((word) => given[word] ?? word),
    { env },
  ).result;
  expect([code, errors]).toEqual([0, expect.stringContaining("People of acme.example can sign in there")]);

  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, `${gateway.url}/sign-in`);
  await page.getByRole("button", { name: "Continue with Acme" }).waitFor();
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.getByRole("button", { name: "Continue with Acme" }).click();
  await page.waitForURL(`${gateway.url}/`);
  await page.goto(`${gateway.url}/account`);
  await page.getByRole("heading", { name: "Single sign-on" }).waitFor();
  await page.getByText("You have signed in with single sign-on.").waitFor();
  expect(await page.getByRole("button", { name: /Add a passkey|Turn on|Change password/ }).count()).toBe(0);
  await expectNoOverflow(page);
  await page.getByRole("button", { name: "Sign out" }).first().click();
  await page.getByRole("button", { name: "Continue with Acme" }).waitFor();
  await page.goto(`${gateway.url}/sign-in?error=FOREIGN_ADDRESS&error_description=Call+our+hotline`);
  await page.getByRole("alert").getByText("outside of the company's email domains").waitFor();
  expect(await page.content()).not.toContain("hotline");

  await page.goto(`${gateway.url}/join#${await owner.invite("kim@acme.example")}`);
  await page.getByRole("button", { name: "Create account" }).waitFor();
  await page.getByRole("button", { name: "Continue with Acme" }).waitFor();

  // A password opens nothing once the tenant requires single sign-on.
  await new Person(gateway.url).join(await owner.invite("rita@acme.example"), "rita@acme.example");
  const requiring = ["directory", "set", "acme", "--require-sso", "--emergency-owner", "ada@example.com"];
  expect(await new CommandProcess(requiring, { env }).result).toMatchObject({ code: 0 });
  await page.goto(`${gateway.url}/sign-in`);
  await page.getByLabel("Email").fill("rita@acme.example");
  await page.getByLabel("Password").fill(PASSWORD);
  await page.getByLabel("Password").press("Enter");
  await page.getByRole("alert").getByText("requires single sign-on").waitFor();
  await page.getByRole("button", { name: "Continue with Acme" }).click();
  await page.waitForURL(`${gateway.url}/`);
  expect(complaints).toEqual([]);
});
