import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import type { Session } from "#sdk";
import { Layout } from "../../../server/core/storage/data-folder/layout.ts";
import { createRepository, registerRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

const HEAD = Array.from({ length: 30 }, (_, line) => `const unchanged${line} = 0;\n`).join("");

test("comments on lines survive a reload and a change of the file, and go with the next prompt", async () => {
  const folder = await createRepository({ "cart.js": `${HEAD}sum += price;\n` });
  const gateway = await startTestGateway({ env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const created = await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "echo", source: { repositoryId } } });
  const { id } = (await created.json()) as Session;
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`, { hasTouch: true });
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const change = async (content: string) => {
    await writeFile(join(new Layout(gateway.dataDir).workspace(id), "cart.js"), content);
    await button("View options").click();
    await button("Refresh").click();
  };
  await page.getByText("No file was changed.").waitFor();
  await change(`${HEAD}sum += price * quantity;\n`);
  await page.locator(".added mark", { hasText: "* quantity" }).waitFor();
  await page.locator(".diff-row .hljs-keyword").first().waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), button("Download cart.js").click()]);
  expect(await readFile(await download.path(), "utf8")).toBe(`${HEAD}sum += price * quantity;\n`);
  await button("27 unchanged lines").click();
  await button("View options").click();
  await page.getByRole("radio", { name: "Split" }).click();
  await button("Line 30: comment").press("Shift+ArrowDown");
  await page.keyboard.press("Enter");
  await page.getByRole("textbox", { name: "Comment on cart.js:30-31" }).waitFor();
  await page.keyboard.type("Default to 1.");
  await page.getByRole("separator").press("Home");
  expect(await findings(page)).toEqual([]);
  await page.getByLabel("Viewed cart.js").check();

  await page.reload();
  await page.locator(".changed-file", { hasText: "1 comment" }).locator("input:checked:enabled").waitFor();
  expect(await page.getByRole("separator").getAttribute("aria-valuenow")).toBe("30");
  await change(`// New\n${HEAD}sum += price * quantity;\n`);
  await page
    .locator(".split .diff-row", { has: button("Line 32: comment") })
    .getByText("Default to 1.")
    .waitFor();
  await page.getByLabel("Which changes").selectOption("Since I last looked");
  await expect.poll(() => page.locator(".diff-cell.added .content").allInnerTexts()).toContain("// New");
  await page.getByLabel("Which changes").selectOption("branch");

  await page.setViewportSize(PHONE);
  await page.emulateMedia({ colorScheme: "dark" });
  await page.getByRole("link", { name: "Changes 1" }).tap();
  await page.locator(".diff-rows:not(.split)").waitFor();
  await button("Removed line 31: comment").tap();
  await page.getByRole("textbox", { name: "Comment on cart.js:31" }).fill("Keep this.");
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);
  await page.getByRole("link", { name: "Write it" }).tap();
  await button("Send").tap();
  await page.locator(".comment-chips").waitFor({ state: "detached" });
  expect(await page.locator(".prompt").textContent()).toContain(
    "cart.js:31 (removed line) sum += price;Keep this.cart.js:31-32 const unchanged29 = 0;\nsum += price * quantity;Default to 1.",
  );
  expect(complaints).toEqual([]);
});
