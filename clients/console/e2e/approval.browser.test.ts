import { expect, test } from "vitest";
import { sh } from "../../../server/repositories/deliveries/testing/test-review.ts";
import { startLanding } from "../../../server/repositories/landings/testing/test-landings.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("Changes follows a terminal, comments follow their lines, and both ways to land name what is unseen or left out", async () => {
  const { gateway, work, post } = await startLanding();
  const id = await work("echo remark >> notes.txt");
  await work("echo other > other.txt");
  const opened = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  const { page } = opened;
  const dialog = page.getByRole("dialog");
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const tab = (name: string) => page.locator(".tabs").getByRole("link", { name });
  await button("Run tests").click();
  await button("Pass").waitFor();
  await page.locator(".diff-row", { hasText: "remark" }).getByRole("button").first().click();
  await page.getByRole("textbox", { name: "Comment on notes.txt:2" }).fill("Why?");
  await button("Done").click();

  await tab("Terminal").click();
  await page.locator(".xterm-rows").getByText(/\S/).first().waitFor();
  await page.locator(".xterm.focus").waitFor();
  await page.keyboard.insertText("sed -i '1i a\\nb' notes.txt; echo 1 > typed.txt");
  await page.keyboard.press("Enter");
  await tab("Changes 2").click();
  await button("Pass (outdated)").waitFor();
  await button("Edit the comment on notes.txt:4").waitFor();

  await page.getByRole("link", { name: "Edit typed.txt" }).click();
  await page.getByRole("textbox", { name: "Text of typed.txt" }).fill("2");
  await button("Land").click();
  await dialog.getByText("This leaves out: unsaved edits of typed.txt; 1 unsent comment.").waitFor();
  await dialog.getByText("2 files").waitFor();
  expect(await dialog.getByText("since your review").count()).toBe(0);
  await page.keyboard.press("Escape");

  await page.getByRole("link", { name: "New task" }).click();
  await post("/turns", { sessionId: id, text: "echo 1 > unseen.txt" });
  await page.getByRole("button", { name: "Land several sessions" }).click();
  await dialog.getByRole("checkbox", { name: "remark" }).check();
  await dialog.getByText("notes.txt, typed.txt, unseen.txt").waitFor();
  await dialog.getByText("The files have changed since your review.").waitFor();
  await dialog.getByText("1 unsent comment").waitFor();
  await expectGoodPage(opened);
});

test("Changes follows a silent program in a terminal that this browser has not opened", async () => {
  const { gateway, work, post } = await startLanding();
  const id = await work("echo remark >> notes.txt");
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  await page.locator(".diff-row", { hasText: "remark" }).waitFor();
  await post(`/sessions/${id}/processes`, { command: "echo silent > silent.txt; sleep 600" });
  await page.locator(".diff-row", { hasText: "silent" }).waitFor();
});

test("Changes follows a server that the agent has left running", async () => {
  const { gateway, work } = await startLanding(undefined, {}, { outlivesGateway: true });
  const server = `require("http").createServer((_, response) => response.end(fs.writeFileSync("built.txt", "generated"))).listen(0)`;
  const id = await work(`echo remark >> notes.txt; '${process.execPath}' -e '${server}' > /dev/null 2>&1 &`);
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  await page.locator(".diff-row", { hasText: "remark" }).waitFor();
  const ports = async () => (await (await gateway.request("GET", `/api/v1/sessions/${id}/processes`)).json()).ports ?? [];
  await expect.poll(ports).toHaveLength(1);
  await fetch(`http://127.0.0.1:${(await ports())[0]}`);
  await page.locator(".diff-row", { hasText: "generated" }).waitFor();
});

test("a held conflict is shown with all of its markers", async () => {
  const { gateway, folder, work, land, until } = await startLanding();
  const id = await work("echo Work > a.txt");
  await sh(folder, "echo Base > a.txt; git add .; git commit -qm Base");
  await land(id);
  await until(id);
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  await page.getByRole("button", { name: "Approve and continue" }).waitFor();
  await page.locator(".changes .added", { hasText: "=======" }).first().waitFor();
  expect(await page.getByLabel("Which changes").inputValue()).toBe("branch");
});
