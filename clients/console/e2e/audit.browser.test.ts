import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { DiminuendoClient, RestClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("an auditor finds a change, sees what differs, and new entries as they are written", async () => {
  const { url } = await useGateway();
  const rest = new RestClient({ url });
  const client = new DiminuendoClient({ url });
  await client.connect();
  await client.manageMembers({ action: "add", userId: "jonas", role: "viewer" });
  await client.manageMembers({ action: "set_role", userId: "jonas", role: "admin" });
  await rest.sessions.create({ body: { agentType: "echo", name: "<b>Review</b>" } });

  const { page, complaints } = await openConsole(await useBrowser(), `${url}/settings/audit`);
  const entries = page.locator(".entry");
  await entries.getByText("<b>Review</b>").waitFor();
  await page.getByRole("searchbox", { name: "Search", exact: true }).fill("role jonas");
  await expect.poll(() => entries.count()).toBe(1);
  expect(page.url()).toContain("?search=role+jonas");
  await page.reload();
  await entries.getByText("changed the role of").waitFor();
  expect(await entries.count()).toBe(1);

  // By keyboard.
  await entries.locator("summary").focus();
  await page.keyboard.press("Enter");
  const row = page.getByRole("row", { name: "role viewer admin" });
  await row.waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);

  await page.getByRole("button", { name: "Everything about this" }).click();
  await page.getByRole("searchbox", { name: "Search", exact: true }).fill("");
  await expect.poll(() => entries.count()).toBe(2);
  await client.manageMembers({ action: "remove", userId: "jonas" });
  await entries.getByText("removed the member").waitFor();
  await page.getByRole("status").getByText("removed the member jonas").waitFor({ state: "attached" });
  // What is open stays open.
  expect(await row.isVisible()).toBe(true);

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export as CSV" }).click();
  const csv = await readFile(await (await download).path(), "utf8");
  expect(csv.split("\r\n").map((line) => line.split(",")[2])).toEqual([
    "type",
    "member.added",
    "member.role_changed",
    "member.removed",
    undefined,
  ]);
  await page.getByLabel("What").selectOption("API keys");
  await page.getByText("No entry matches these filters.").waitFor();
  await page.getByRole("button", { name: "Clear filters" }).click();
  await entries.getByText("<b>Review</b>").waitFor();
  expect(new URL(page.url()).search).toBe("");
  expect(complaints).toEqual([]);
  client.close();
});
