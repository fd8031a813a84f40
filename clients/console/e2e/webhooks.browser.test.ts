import { expect, test } from "vitest";
import { accept, answerWith, Endpoint } from "../../../server/features/webhooks/testing/endpoint.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("an owner adds a webhook, copies its secret, tests it, and sends a failed request again", async () => {
  const endpoint = await Endpoint.start();
  const gateway = await startTestGateway({ config: { webhookNetworks: ["127.0.0.1"] } });
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/webhooks`);
  await page.getByRole("button", { name: "Add a webhook" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("URL").fill(endpoint.url);
  await dialog.getByLabel("Description").fill("Status page");
  await dialog.getByRole("button", { name: "Add a webhook" }).click();
  await dialog.getByText("Choose at least one occasion.").waitFor();
  await dialog.getByLabel("A turn fails").check();
  await dialog.getByLabel("Other types").fill("projekt.");
  await dialog.getByRole("button", { name: "Add a webhook" }).click();
  await dialog.getByText("must be an entry type or a prefix").waitFor();
  await dialog.getByLabel("Other types").fill("project.");
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole("button", { name: "Add a webhook" }).click();
  expect(await dialog.getByLabel("Signing secret").inputValue()).toMatch(/^whsec_/);
  await dialog.getByRole("button", { name: "Done" }).click();
  await page.getByText("A turn fails · project.").waitFor();

  endpoint.answer = answerWith(500, {}, "The disk is full.");
  const act = async (name: string) => {
    await page.getByRole("button", { name: "Actions for Status page" }).click();
    await page.getByRole("button", { name, exact: true }).click();
  };
  await act("Send a test");
  await page.getByText("Failed · The endpoint answers with status 500.").waitFor();
  await page.getByText("The disk is full.").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  endpoint.answer = accept;
  await page.getByRole("button", { name: /^Send again: webhook.tested/ }).click();
  await page.getByText(/^Accepted · Status 204 after .* · 2 attempts$/).waitFor();
  await page.getByText("A turn fails · project.").waitFor();
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);

  await act("Disable");
  await page.getByText("Disabled", { exact: true }).waitFor();
  await act("Delete");
  await dialog.getByRole("button", { name: "Delete" }).click();
  await page.getByText("There are no webhooks yet.").waitFor();
  // The browser reports the rejected type.
  expect(complaints).toHaveLength(1);
});
