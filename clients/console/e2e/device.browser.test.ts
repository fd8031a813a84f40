import { expect, test } from "vitest";
import { IdentityGateway, PASSWORD, Person } from "../../../server/test/fixtures/identity-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole } from "./console-page.ts";

test("a device is allowed only after a recent sign-in, which the page asks for", async () => {
  const gateway = await IdentityGateway.start();
  await gateway.owner();
  const { body: device } = await new Person(gateway.url).auth("device/code", { client_id: "diminuendo-cli" });
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/device?user_code=${device.user_code}`);
  const signIn = async () => {
    await page.getByLabel("Email address").fill("ada@example.com");
    await page.getByLabel("Password").fill(PASSWORD);
    await page.getByRole("button", { name: "Sign in", exact: true }).click();
  };
  await page.getByRole("button", { name: "Continue" }).click();
  await signIn();
  const allow = page.getByRole("button", { name: "Allow" });
  await allow.waitFor();
  gateway.ageSessions();
  await allow.click();
  await page.getByText("Your last sign-in was some time ago.").waitFor();
  await signIn();
  await allow.click();
  await page.getByText("The other device is signed in").waitFor();
  expect(await allow.count()).toBe(0);
});
