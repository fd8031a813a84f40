import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { claudeLog, LOGIN_FIX, SESSION_ID } from "../../../server/features/import-export/testing/agent-logs.ts";
import { entriesOf } from "../../../server/features/import-export/testing/archives.ts";
import { CLAUDE } from "../../../server/features/import-export/testing/conversations.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("a person checks a file, imports it, and downloads an archive with its session", async () => {
  const gateway = await useGateway();
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/export`);
  const buffer = Buffer.from(JSON.stringify([CLAUDE, "other"]));
  await page.locator("input[accept]").setInputFiles({ name: "conversations.json", mimeType: "application/json", buffer });
  await page.getByText("Would import 1 session.").waitFor();
  await page.getByText("1 error").click();
  await page.getByText("conversations.json:2").waitFor();
  await page.getByRole("button", { name: "Import conversations.json" }).click();
  await page.getByText("Imported 1 session.").waitFor();
  expect(await page.getByText("Would import").count()).toBe(0);

  await page.getByRole("button", { name: "Export: Everything" }).click();
  await page.getByText("Exported 1 session.").waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: /^Download/ }).click()]);
  expect(download.suggestedFilename()).toMatch(/^diminuendo-tenant-.*\.zip$/);
  expect(Object.values(await entriesOf(await readFile(await download.path()))).join()).toContain("Name a prime");
  await page.getByText("1 error").click();
  await page.getByText("conversations.json:2").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.getByRole("link", { name: "Open the session" }).click();
  await page.getByText("An even one", { exact: true }).waitFor();
  expect(complaints).toEqual([]);
});

test("a person imports the logs of a folder, and nothing else of it", async () => {
  const folder = await mkdtemp(join(tmpdir(), "history-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, `${SESSION_ID}.jsonl`), claudeLog(LOGIN_FIX));
  await writeFile(join(folder, "other.jsonl"), claudeLog(LOGIN_FIX, { sessionId: "other" }));
  const { page, complaints } = await openConsole(await useBrowser(), `${(await useGateway()).url}/settings/export`);
  await page.locator("input[webkitdirectory]").setInputFiles(folder);
  await page.getByText("Would import 1 session.").waitFor();
  await page.getByRole("button", { name: /^Import history-/ }).click();
  await page.getByRole("link", { name: "Open the session" }).click();
  await page.getByText("It expired after one second.", { exact: true }).waitFor();
  expect(complaints).toEqual([]);
});
