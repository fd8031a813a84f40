import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { Work } from "../../../server/files/workspace/testing/work.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="30"><script>document.title = "ran"</script></svg>';

test("a person browses the workspace by keys, downloads, and edits a file that the agent changes meanwhile", async () => {
  const work = await Work.begin(useGateway);
  const lines = Array.from({ length: 200 }, (_, index) => `value_${index + 1} = ${index}\r\n`).join("");
  const files = { "src/a.py": `\ufeff${lines}`, "README.md": "# Shop", "logo.svg": SVG, "data.bin": "PK\0" };
  await work.turn(() => Promise.all(Object.entries(files).map(([path, content]) => work.write(path, content))));
  // In an ignored folder, so that no turn changes it.
  await work.write("node_modules/large.log", `${"x".repeat(99)}\n`.repeat(22_000));
  const { page, complaints } = await openConsole(await useBrowser(), `${work.gateway.url}/s/${work.sessionId}/files/src/a.py?line=150`);
  const item = (name: string) => page.getByRole("treeitem", { name, exact: true });
  const keys = async (...names: string[]) => {
    for (const name of names) await page.keyboard.press(name);
  };
  await page.locator(".source .hljs-number").first().waitFor();
  const mark = await page.locator(".target-line").boundingBox();
  const value = await page.locator(".source").getByText("149", { exact: true }).boundingBox();
  expect(mark?.y).toBeCloseTo(value?.y ?? 0, -1);
  expect(mark?.y).toBeLessThan(600);

  await item("a.py").focus();
  await keys("ArrowLeft", "ArrowLeft", "ArrowDown", "Enter");
  await page.getByText("This file cannot be shown here").waitFor();
  expect(await item("a.py").count()).toBe(0);
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Download" }).first().click()]);
  expect([download.suggestedFilename(), await readFile(await download.path(), "utf8")]).toEqual(["data.bin", "PK\0"]);
  await item("data.bin").focus();
  await keys("l", "Enter");
  await page.getByText("40 × 30").waitFor();
  expect(await page.title()).not.toBe("ran");
  await keys("Home", "ArrowRight");
  await item("large.log").waitFor();
  await keys("ArrowRight", "Enter");
  await page.getByText(/^Only the first/).waitFor();
  expect(await page.getByRole("button", { name: "Edit", exact: true }).count()).toBe(0);
  await keys("ArrowDown", "ArrowRight", "ArrowRight", "Enter");

  await page.getByRole("button", { name: "Edit", exact: true }).click();
  const editor = page.getByRole("textbox", { name: "Text of src/a.py" });
  await editor.and(page.locator(":focus")).waitFor();
  await page.keyboard.type("# mine\n");
  await page.getByRole("combobox", { name: "Go to file" }).fill("rdme");
  await keys("Enter");
  await page.getByRole("heading", { name: "Shop", exact: true }).waitFor();
  await page.reload();
  await page.locator(".unsaved-files").getByRole("link", { name: "src/a.py" }).click();
  await editor.getByText("# mine").waitFor();
  await work.turn(() => Promise.all([work.write("src/a.py", `\ufeff${lines}# agent\r\n`), work.write("src/b.py", "")]));
  await item("b.py").waitFor();
  await page.getByRole("alert").getByText("has changed in the workspace").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.getByRole("button", { name: "Merge both" }).click();
  await editor.press("Control+s");
  await work.client.next("file_saved");
  expect(await readFile(work.at("src/a.py"), "utf8")).toBe(`\ufeff# mine\r\n${lines}# agent\r\n`);

  await page.setViewportSize(PHONE);
  await page.getByRole("button", { name: "Done" }).click();
  await page.locator(".source").getByText("# mine").waitFor();
  await expectNoOverflow(page);
  await page.getByRole("link", { name: "All files" }).click();
  await item("b.py").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  expect(complaints).toEqual([]);
});

test("an edit stays unsaved if the gateway rejects it", async () => {
  const work = await Work.begin(useGateway);
  await work.turn(() => work.write("a.py", "value = 1\n"));
  const { page } = await openConsole(await useBrowser(), `${work.gateway.url}/s/${work.sessionId}/files/a.py`);
  const json = { type: "about:blank", title: "Forbidden", status: 403, code: "FORBIDDEN", detail: "No." };
  await page.route(/\/files\/raw\?/, (route) =>
    route.request().method() === "PUT" ? route.fulfill({ status: 403, contentType: "application/problem+json", json }) : route.continue(),
  );
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await page.getByRole("textbox", { name: "Text of a.py" }).and(page.locator(":focus")).waitFor();
  await page.keyboard.type("# mine\n");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await page.getByRole("alert").getByText("The file is not saved. No.").waitFor();
  expect(await page.locator(".edit-state").textContent()).toBe("Not saved");
  expect(await page.getByText("Saved", { exact: true }).count()).toBe(0);
});
