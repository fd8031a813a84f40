import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { reviewClient, reviewScript, reviewTeam, TRUE_CLAIM } from "../../../server/repositories/reviews/testing/test-reviews.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("a dialog with the estimate leads from a finished turn to findings, which follow their line until it is fixed", async () => {
  const catalogue = new AgentCatalogue(reviewTeam({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, env: { REPOSITORY_ROOTS: `*=${tmpdir()}` } });
  const api = reviewClient(gateway);
  const sessionId = await api.open({ review: reviewScript({ "The **name** is unclear.": null, ...TRUE_CLAIM }) });
  const opened = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}`);
  const { page, complaints } = opened;
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const card = page.getByRole("region", { name: "Review", exact: true });
  const notedLine = page.locator(".diff-row:has(.finding)");

  // Codex has five settings.
  const options = [1, 2, 3, 4, 5].map((index) => ({ optionId: `option-${index}`, name: `Option ${index}`, value: false }));
  await page.route("**/agents/*/settings", (route) => route.fulfill({ json: { modes: null, options, commands: [] } }));
  await button("Review").click();
  await page.getByLabel("Option 5").waitFor();
  await page.getByRole("dialog").getByText("tokens). It runs commands without asking, and it has no sandbox.").waitFor();
  expect(await page.getByRole("dialog").evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
  await button("Start the review").click();
  await card.getByText("1 reproduced, 1 unchecked").waitFor();
  expect(await card.getByRole("list").innerText()).toMatch(/Reproduced.*also fails on the base.*Unchecked.*The \*\*name\*\* is/s);
  await button("slug.sh:1").first().click();
  await notedLine.locator(":focus").waitFor();
  await notedLine.getByRole("button", { name: "Dismiss finding 1" }).press("Enter");
  await card.getByText("1 reproduced, 1 dismissed").waitFor();
  await expectGoodPage(opened);
  await button("Show test of finding 2").first().click();
  await page.getByRole("dialog").getByText("a--b").waitFor();
  await page.keyboard.press("Escape");

  await api.run(sessionId, "(echo '# Slugs'; cat slug.sh) > moved; mv moved slug.sh");
  await card.getByText("The files have changed").waitFor();
  await page.locator(".diff-row", { hasText: "# Slugs" }).waitFor();
  expect(await notedLine.innerText()).toContain("slug()");
  await button("Send 1 finding to the author").click();
  await card.getByText("1 fixed, 1 dismissed").waitFor();
  await notedLine.waitFor({ state: "detached" });

  await page.goto(`${gateway.url}/settings/repositories`);
  await button("Reviews of project").click();
  await page.getByLabel("Reviewer").selectOption("reviewer");
  await button("Save").click();
  await page.getByText("findings wait for a person").waitFor();
  expect(complaints).toEqual([]);
});
