import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startLanding } from "../../../server/repositories/landings/testing/test-landings.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("a landing on a red base is tested again on request, and those behind it show their place and their batch", async () => {
  const switches = await temporaryFolder();
  const [set, clear] = [(name: string) => writeFile(join(switches, name), ""), (name: string) => rm(join(switches, name))];
  // The tests pause while a switch has the name of one of their files.
  const script = `for file in *; do while [ -e ${switches}/$file ]; do sleep 0.1; done; done; [ ! -e ${switches}/red ]`;
  const { gateway, call, work, land, until } = await startLanding({ "test.sh": script }, { testCommand: "sh test.sh" });
  const add = async (file: string) => {
    const id = await work(`echo 1 > ${file}`);
    await call("PATCH", `/sessions/${id}`, { name: `Add ${file}` });
    return id;
  };
  const [invoices, refunds, coupons] = [await add("invoices"), await add("refunds"), await add("coupons")];
  await set("red");
  await land(invoices);
  await until(invoices, ["waiting"]);
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${invoices}`);
  const [bar, queue] = [page.locator(".landing-bar"), page.locator(".landings")];
  await bar.getByText("It tries again at").waitFor();
  await Promise.all([clear("red"), set("invoices"), set("refunds")]);
  await bar.getByRole("button", { name: "Test again" }).click();
  await bar.getByText("The test run takes longer than the last time.").waitFor();

  for (const id of [refunds, coupons]) await land(id);
  await page.goto(gateway.url);
  await queue.getByText("It is behind Add invoices and 1 other landing.").waitFor();
  await clear("invoices");
  await queue.getByText("It is tested together with Add refunds.").waitFor();
  await queue.locator(".landing-place").getByRole("link", { name: "Add refunds" }).click();
  await bar.getByText("It is tested together with Add coupons.").waitFor();
  await expectGoodPage({ page, complaints });
  await clear("refunds");
  await bar.getByText("Landed", { exact: true }).waitFor();
  await expect.poll(() => bar.locator(".landing-place").count()).toBe(0);
});
