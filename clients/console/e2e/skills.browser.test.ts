import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

const TEXT = "---\nname: pdf\ndescription: Reads PDF files.\n---\n# Read it\n\n<img src=x onerror=alert(1)> Run `scripts/read.sh`.\n";

test("a skill is uploaded as a folder, read, and switched on for the tenant and off for a session", async () => {
  const folder = join(await temporaryFolder(), "pdf-main");
  await mkdir(join(folder, "scripts"), { recursive: true });
  await writeFile(join(folder, "SKILL.md"), TEXT);
  await writeFile(join(folder, "scripts", "read.sh"), "#!/bin/sh\n");
  const gateway = await useGateway();
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/skills`);
  await page.getByText("There are no skills yet.").waitFor();
  await page.getByLabel("Upload a folder").and(page.locator("input")).setInputFiles(folder);
  await page.getByRole("switch", { name: "Use pdf" }).check();
  await page.locator("summary").getByText('Warning: The folder "pdf-main" does not have the name of the skill.').waitFor();
  await page.getByText("Reads PDF files.").click();
  await page.getByRole("heading", { name: "Read it" }).waitFor();
  await page.getByText("<img src=x onerror=alert(1)>").waitFor();
  await page.getByText("scripts/read.sh").last().waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);

  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "SKILL.md"));
    document.querySelector(".drop-area")?.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, TEXT);
  await page.getByText('The tenant has a skill with the name "pdf".').waitFor();

  const created = await fetch(`${gateway.url}/api/v1/sessions`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ agentType: "echo" }),
  });
  const { id } = (await created.json()) as { id: string };
  await page.goto(`${gateway.url}/s/${id}`);
  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByRole("button", { name: "Skills" }).click();
  await page.getByRole("switch", { name: "Use pdf" }).uncheck();
  await page.getByText("set here").waitFor();
  expect(await findings(page)).toEqual([]);
  await page.getByRole("button", { name: "Undo the setting for pdf" }).click();
  await page.getByText("as in the whole tenant").waitFor();
  // The browser reports the rejected upload.
  expect(complaints).toEqual([expect.stringContaining("409")]);
});
