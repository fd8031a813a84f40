import { expect, test } from "vitest";
import { DiminuendoClient, RestClient } from "#sdk";
import { useBrowser } from "../../testing/browser.ts";
import { shareGateway } from "../../testing/gateway-process.ts";
import { WITH_PRICED_AGENT } from "../../testing/priced-agents.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

const gateway = shareGateway(WITH_PRICED_AGENT);

test("an owner sees the usage, grants credits and sets a budget", async () => {
  const { url } = await gateway();
  const client = new DiminuendoClient({ url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "priced", name: "Greeting" });
  await (await (await client.join(session.id)).runTurn("Hello")).ended;
  client.close();

  // A demonstration has price fields only if it has a price.
  const { billing } = new RestClient({ url });
  await billing.writeBudget({ body: { prices: { echo: { reserve: "0" } } } });

  const { page, complaints } = await openConsole(await useBrowser(), `${url}/settings/usage`);
  await page.getByText("no credits were granted yet").waitFor();
  await page.getByRole("img", { name: /^Tokens by day: \d+ in total/ }).waitFor();
  await page.getByRole("row", { name: /^priced 1 \d+ 2$/ }).waitFor();
  await page.getByText("Show the days as a table").click();
  await page.getByRole("row", { name: /^\d{4}-\d\d-\d\d 1 \d+ 2$/ }).waitFor();

  await page.getByRole("button", { name: "Grant credits" }).click();
  await page.getByLabel("Credits", { exact: true }).fill("-5");
  await page.getByRole("dialog").getByRole("button", { name: "Grant credits" }).click();
  await page.getByRole("alert").waitFor();
  await page.getByLabel("Credits", { exact: true }).fill("250.5");
  await page.getByRole("dialog").getByRole("button", { name: "Grant credits" }).click();
  await page.getByText("250.5").waitFor();

  const limit = page.getByRole("group", { name: "Everybody together" }).getByLabel("Limit a day");
  await limit.fill("100");
  await page.getByLabel("Limits for one member: Email address or user ID").fill("developer@example.com");
  await page.getByRole("button", { name: "Limits for one member" }).click();
  await page.getByRole("group", { name: "developer@example.com" }).getByLabel("Warn at, a month").fill("20");
  const price = page.getByRole("group", { name: "Price of echo" }).getByLabel("1,000 input tokens");
  await page.getByLabel("Reserved before a turn").fill("");
  await price.fill("0,3");
  await page.getByRole("button", { name: "Save the budget" }).click();
  await page.getByText('Price of echo, in credits, 1,000 input tokens: "0,3" is not an amount.').waitFor();
  await price.fill("0.3");
  await page.getByRole("group", { name: "Price of echo" }).getByLabel("1,000 output tokens").fill("0");
  await page.getByRole("button", { name: "Save the budget" }).click();
  await page.getByText("The budget is saved.").waitFor();
  await price.fill("0.4");
  await page.getByText("The budget is saved.").waitFor({ state: "hidden" });
  const { body } = await billing.readBudget();
  const members = { "dev-user-001": { month: { soft: "20" } } };
  const prices = { echo: { reserve: "0.3", inputTokens: "0.3", outputTokens: "0", turn: "0" } };
  expect(body).toEqual({ tenant: { day: { hard: "100" } }, members, prices, rejectUncovered: true });

  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(complaints.filter((complaint) => !complaint.includes("400"))).toEqual([]);
});

test("a person sees their own usage, and an owner chooses who approves", async () => {
  const { url } = await gateway();
  const rest = new RestClient({ url });
  await rest.turns.run({ body: { agentType: "echo", name: "Mine", text: "Hello" } });
  const { page, complaints } = await openConsole(await useBrowser(), `${url}/settings/own-usage`);
  await page.getByRole("row", { name: /^Mine 1 / }).waitFor();
  await page.getByRole("link", { name: "Roles" }).click();
  const stored = async () => (await rest.tenantSettings.read()).body.settings["sessions.approvers"];
  await page.getByLabel("with the role Administrator").check();
  await expect.poll(stored).toEqual(["role:admin"]);
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.getByLabel("with the role Administrator").uncheck();
  await expect.poll(stored).toBeUndefined();
  expect(complaints).toEqual([]);
});
