import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { createRepository, registerRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { openConsole, PHONE } from "./console-page.ts";

const FAST_AGENT = fileURLToPath(new URL("fast-agent.ts", import.meta.url));

test("input is neither sent early nor lost, and the reader keeps their place", async () => {
  const catalogue = new AgentCatalogue({ fast: { runtime: "acp", command: process.execPath, args: [FAST_AGENT], default: true } });
  const gateway = await startTestGateway({ catalogue });
  const location = await createRepository({ "src/cart.js": "", "my notes.md": "" });
  const { id } = await registerRepository(gateway, { kind: "folder", location });
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/?repository=${id}`);
  const { keyboard } = page;
  const field = page.locator(".composer textarea");
  const log = page.getByRole("log");
  const fromEnd = () => log.evaluate((element) => element.scrollHeight - element.scrollTop - element.clientHeight);
  const devtools = await page.context().newCDPSession(page);

  // Files of the repository. Enter waits for them, rather than send half a name.
  await field.fill("@");
  await page.getByRole("option", { name: "my notes.md" }).waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await field.fill("See @crt");
  await keyboard.press("Enter");
  await expect.poll(() => field.inputValue()).toBe("See @src/cart.js ");

  // Safari reports the Enter of an input method after the composition has ended.
  await devtools.send("Input.dispatchKeyEvent", { type: "rawKeyDown", key: "Enter", windowsVirtualKeyCode: 229 });
  expect(await field.inputValue()).toBe("See @src/cart.js ");

  await field.fill("text 900 100000");
  await keyboard.press("Enter");
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  await expect.poll(fromEnd).toBeLessThan(2);

  // The place outlasts another page, and another width.
  await field.focus();
  await keyboard.press("PageUp");
  await page.locator(".to-end").waitFor();
  const topBlock = () =>
    log.evaluate((element) => {
      const { top } = element.getBoundingClientRect();
      return [...element.querySelectorAll(".code")].findIndex((block) => block.getBoundingClientRect().bottom > top);
    });
  const place = await topBlock();
  await page.getByRole("link", { name: "Settings" }).first().click();
  await log.waitFor({ state: "detached" });
  await page.goBack();
  await expect.poll(topBlock).toBe(place);
  await page.setViewportSize(PHONE);
  await expect.poll(topBlock).toBe(place);

  // Files of the workspace, on a touch screen, whose Return begins a line.
  await devtools.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  await field.fill("@note");
  await page.getByRole("option", { name: "my notes.md" }).waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await keyboard.press("Enter");
  await keyboard.press("Enter");
  expect(await field.inputValue()).toBe('@"my notes.md" \n');

  // A log that exceeds a prompt becomes a file, whose failed upload is repeated. Sending moves to the end.
  const pasted = "An error\n".repeat(50_000);
  await page.route("**/api/v1/files**", (route) => route.fulfill({ status: 400, json: { code: "INVALID_MESSAGE", detail: "No." } }));
  await field.fill("");
  await field.evaluate((element, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, pasted);
  await page.locator(".file-chip .bad").waitFor();
  await page.unrouteAll();
  await page.getByRole("button", { name: "Send" }).click();
  await log.getByText("See the attached file: pasted-text.txt").last().waitFor();
  await expect.poll(fromEnd).toBeLessThan(2);
  const stored = join(
    gateway.dataDir,
    "sessions",
    page.url().split("/s/")[1]?.split("/")[0] ?? "",
    "workspace/attachments/pasted-text.txt",
  );
  await expect.poll(async () => (await readFile(stored, "utf8").catch(() => "")) === pasted).toBe(true);

  // A slow drag leaves the end while the agent writes.
  await field.fill("text 100000 30");
  await keyboard.press("Control+Enter");
  await page.locator(".turn:not(.finished) .code").first().waitFor();
  await devtools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: 20, y: 200 }] });
  for (let y = 205; y <= 260; y += 5) await devtools.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [{ x: 20, y }] });
  await devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await expect.poll(fromEnd).toBeGreaterThan(150);
  await page.locator(".to-end").click();
  await expect.poll(fromEnd).toBeLessThan(2);
  expect(complaints).toEqual([expect.stringContaining("400")]);
});
