import { expect, test } from "vitest";
import { fillWorkspace } from "../../../server/features/disk-usage/testing/filled-workspace.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../../cli/testing/command-process.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("the page and the commands show what takes space, and free it", async () => {
  const gateway = await startTestGateway();
  const client = await gateway.connect();
  for (const name of ["Checkout", "Search"]) await fillWorkspace(gateway.workspaceOf(await client.createSession("echo", { name })));
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/storage`);
  await page.getByRole("button", { name: "Free Checkout" }).click();
  await page.getByText(/^Freed .* KiB/).waitFor();
  await page.getByRole("button", { name: "Free Checkout" }).waitFor({ state: "detached" });
  await page.getByText(/^The disk has/).waitFor();
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.getByText(/^The disk has/).scrollIntoViewIfNeeded();
  await page.waitForTimeout(500);
  expect(complaints).toEqual([]);

  const run = (...args: string[]) => new CommandProcess(["storage", ...args], { env: { DIMINUENDO_URL: gateway.url } }).result;
  expect(await run("free")).toMatchObject({ code: 2 });
  expect((await run("show")).output).toMatch(/iB +Search +can be freed$/m);
  expect((await run("free", "--all")).output).toMatch(/^Freed .* KiB\.\n2 sessions: dependencies stay/);
  expect((await run("tenants")).output).toMatch(/^dev .*iB\n\nThe disk has/m);
});
