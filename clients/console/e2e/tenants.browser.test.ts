import { expect, test } from "vitest";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("an operator adds a tenant and a flag, purges the tenant, and resumes their own", async () => {
  const gateway = await startTestGateway();
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/webhooks`);
  const dialog = page.getByRole("dialog");
  const press = (name: string) => dialog.getByRole("button", { name, exact: true }).click();
  const act = async (row: string, name: string) => {
    await page.getByRole("button", { name: `Actions for ${row}` }).click();
    await page.getByRole("button", { name, exact: true }).click();
  };
  await page.getByRole("link", { name: "Gateways" }).click();
  await page.getByText("This gateway is not part of a cluster").waitFor();
  await page.getByRole("link", { name: "Tenants" }).click();
  await page.getByRole("button", { name: "Add a tenant" }).click();
  await dialog.getByLabel("ID", { exact: true }).fill("acme");
  await dialog.getByLabel("Name").fill("Acme <Ltd>");
  await dialog.getByLabel("Note").fill("Trial until March.");
  await press("Add a tenant");
  expect(await dialog.getByLabel("Link for the first owner").inputValue()).toContain("#acme.");
  await press("Done");

  await page.getByRole("button", { name: "Add a flag" }).click();
  await dialog.getByLabel("Name").fill("new-editor");
  await dialog.getByLabel("Always on for").fill("acme");
  await press("Add a flag");
  await page.getByText("acme · 0 members · 0 sessions · 0 files · Flags: new-editor").waitFor();
  await act("Acme <Ltd>", "Suspend");
  await press("Suspend");
  await page.getByText(/^Suspended since/).waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);

  await act("Acme <Ltd>", "Purge");
  await dialog.getByLabel("Name of the tenant").fill("acme");
  await press("Purge permanently");
  await dialog.getByText("This is not the name of the tenant.").waitFor();
  expect(await findings(page)).toEqual([]);
  await dialog.getByLabel("Name of the tenant").fill("Acme <Ltd>");
  await press("Purge permanently");
  await page.getByText(/^Purged since/).waitFor();
  expect(complaints).toEqual([]);

  await act("dev", "Suspend");
  await press("Suspend");
  await page.getByText("The tenant is suspended.").first().waitFor();
  await page.reload();
  await act("dev", "Resume");
  await page.getByText("Active", { exact: true }).waitFor();
});
