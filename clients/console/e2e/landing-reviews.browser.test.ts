import { test } from "vitest";
import { sh } from "../../../server/repositories/deliveries/testing/test-review.ts";
import { answer, SHORTCUT, startReviewedLanding } from "../../../server/repositories/landings/testing/reviewed-landings.ts";
import { ADD_CALLER, RENAME } from "../../../server/repositories/landings/testing/test-landings.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("a reviewer is chosen in the dialog, is asked again after it has failed, and its findings are shown", async () => {
  const { gateway, folder, work, reviewWith } = await startReviewedLanding();
  const id = await work(ADD_CALLER, SHORTCUT);
  await sh(folder, `${RENAME}; git commit -qam Rename`);
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  reviewWith("echo Fine");
  await button("Land").click();
  await page.getByLabel("Commit message").fill("Add invoices");
  await page.getByLabel("New code in a repair is read by").selectOption("reviewer");
  await page.getByRole("dialog").getByRole("button", { name: "Land", exact: true }).click();
  await page.locator(".landing-bar").getByText("The review has failed").waitFor();
  reviewWith(answer({ "The total ignores the price.": null }));
  await button("Ask a reviewer").click();
  await button("Start the review").click();
  await page.locator(".landing-findings").getByText("(blocks the landing): The total ignores the price.").waitFor();
  await expectGoodPage({ page, complaints });
});
