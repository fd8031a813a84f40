import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("an owner uploads files with progress, downloads and links one, deletes and restores it, and sets the quota", async () => {
  const gateway = await useGateway();
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/files`);
  await page.getByText("There are no files yet.").waitFor();
  const large = { name: "recording.bin", mimeType: "application/octet-stream", buffer: randomBytes(2 * 1024 * 1024) };
  const marked = { name: `<b>${"long".repeat(30)}.txt`, mimeType: "text/plain", buffer: Buffer.from("notes") };
  const secondPart = Promise.withResolvers<void>();
  await page.route("**/api/v1/uploads/*", async (route) => {
    if (Number(route.request().headers()["upload-offset"]) > 0) await secondPart.promise;
    await route.continue();
  });
  await page.setInputFiles("input[type=file]", [large, marked]);
  await page.getByText("1 MiB of 2 MiB", { exact: true }).waitFor();
  await page.getByText("Waiting", { exact: true }).waitFor();
  expect(await findings(page)).toEqual([]);
  secondPart.resolve();
  await page.getByRole("button", { name: `Actions for ${marked.name}` }).waitFor();

  const dialog = page.getByRole("dialog");
  const act = async (name: string) => {
    await page.getByRole("button", { name: "Actions for recording.bin" }).click();
    await page.getByRole("button", { name, exact: true }).click();
  };
  const [download] = await Promise.all([page.waitForEvent("download"), act("Download")]);
  expect([download.suggestedFilename(), large.buffer.equals(await readFile(await download.path()))]).toEqual([large.name, true]);
  await act("Create a link");
  await dialog.getByRole("button", { name: "Create a link" }).click();
  expect((await fetch(await dialog.getByRole("textbox", { name: "Link" }).inputValue(), { method: "HEAD" })).status).toBe(200);
  await page.keyboard.press("Escape");
  await act("Delete");
  await page.getByText("2 MiB in deleted files").waitFor();
  await page.getByText(/Removed on/).waitFor();
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);
  await act("Restore");
  await page.getByRole("heading", { name: "Files 2", exact: true }).waitFor();
  await page.getByText(/Removed on/).waitFor({ state: "detached" });
  expect(complaints).toEqual([]);

  await page.getByRole("button", { name: "Change the quota" }).click();
  await dialog.getByLabel("Quota in GiB").fill("0.003");
  await dialog.getByRole("button", { name: "Save" }).click();
  await page.getByText("2 MiB of 3.1 MiB used").waitFor();
  await page.setInputFiles("input[type=file]", { ...large, name: "second.bin" });
  await page.getByRole("alert").getByText("Delete files permanently").waitFor();
  await act("Delete");
  await page.getByRole("heading", { name: "Files 1", exact: true }).waitFor();
  await act("Delete permanently");
  await dialog.getByRole("button", { name: "Delete permanently" }).click();
  await page.getByText("5 B of 3.1 MiB used").waitFor();
  await page.getByRole("button", { name: "Retry" }).click();
  await page.getByRole("button", { name: "Actions for second.bin" }).waitFor();
});
