import { expect, test } from "vitest";
import { sh } from "../../../server/repositories/deliveries/testing/test-review.ts";
import { ADD_CALLER, RENAME, startLanding } from "../../../server/repositories/landings/testing/test-landings.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { DESK, openConsole, PHONE } from "./console-page.ts";

test("a held repair is rejected, undone by a stop, restored, and lands only after a question", async () => {
  const { gateway, folder, work, land, until } = await startLanding();
  const repair = `case $PROMPT in *"Keep the name"*) echo 'fee() { price; }' > lib/alias.sh;; *) echo '<b>I</b> **cannot**.';; esac`;
  const id = await work(ADD_CALLER, repair);
  await sh(folder, `${RENAME}; git commit -qam Rename`);
  await land(id);
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  const [bar, dialog] = [page.locator(".landing-bar"), page.getByRole("dialog")];
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await bar.getByText("The agent wrote: <b>I</b> **cannot**.").waitFor();
  await button("Reject").click();
  await page.getByLabel("What should the agent do instead?").fill("Keep the name fee.");
  await expectGoodPage({ page, complaints });
  await button("Reject and try again").click();
  await bar.getByText("nobody has read").waitFor();
  await page.setViewportSize(PHONE);
  const newCode = page.locator(".changes .code pre");
  await newCode.getByText("fee() { price; }").waitFor();
  expect(await newCode.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  await page.setViewportSize(DESK);

  await bar.getByRole("button", { name: "Stop" }).click();
  await bar.getByText("The repair is undone").waitFor();
  await page.locator(".last-discard").getByRole("button", { name: "Undo the discard of the repair" }).click();
  await page.locator(".changes").getByText("fee() { price; }").waitFor();
  await page.setViewportSize({ width: 375, height: 600 });
  await button("Land").click();
  await page.getByLabel("Commit message").fill("Add invoices");
  await dialog.getByRole("button", { name: "Land", exact: true }).click();
  const isInSight = (element: Element) => {
    const { left, top } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(left + 2, top + 2));
  };
  await expect.poll(() => dialog.getByText("fee() { price; }").evaluate(isInSight)).toBe(true);
  await button("Approve the repair and land").click();
  await bar.getByText("Landed", { exact: true }).waitFor();
  expect(await until(id)).toMatchObject({ state: "landed", repairs: 0 });
});
