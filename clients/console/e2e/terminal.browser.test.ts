import { expect, test } from "vitest";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { terminalAgentEntry } from "../../../server/sessions/processes/testing/terminal-agent.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { DESK, expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("a terminal fits its tab, copies and pastes, can be left by keyboard, and survives a reload", async () => {
  const gateway = await startTestGateway();
  const sessionId = await (await gateway.connect()).createSession();
  const url = `${gateway.url}/s/${sessionId}/terminal`;
  const { page, complaints } = await openConsole(await useBrowser(), url, { permissions: ["clipboard-read", "clipboard-write"] });
  const screen = page.locator(".terminal-view:visible .xterm-rows");
  const run = async (command: string, output: RegExp) => {
    await page.locator(".terminal-view:visible .xterm.focus").waitFor();
    await page.keyboard.insertText(command);
    await page.keyboard.press("Enter");
    await screen.getByText(output).waitFor();
  };
  await screen.getByText(/\S/).first().waitFor();
  await run("exec env PS1=ready sh", /^ready/);
  await run("clear; KEPT=mine; echo word$((6 * 7))", /^word42/);
  const { x, y } = (await screen.getByText(/^word42/).boundingBox()) ?? expect.fail();
  await page.mouse.dblclick(x + 10, y + 5);
  await page.keyboard.press("Control+c");
  await page.keyboard.insertText("echo pasted-");
  await page.keyboard.press("Control+v");
  await screen.getByText("pasted-word42").waitFor();
  await page.keyboard.press("Control+c");
  await page.keyboard.press("Shift+F6");
  expect(await page.locator(":focus").textContent()).toBe("Shell");
  expect(await findingsInBothThemes(page)).toEqual([]);

  await page.reload();
  await screen.getByText(/^word42/).waitFor();
  await run("echo $KEPT", /^mine/);
  await page.setViewportSize(PHONE);
  await run("until [ $(stty size | cut -d' ' -f2) -lt 50 ]; do sleep 0.05; done; echo narrow$?", /^narrow0/);
  await page.setViewportSize(DESK);
  await page.locator(".composer").waitFor();
  expect(await page.locator(".xterm :focus").count()).toBe(1);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(await findingsInBothThemes(page)).toEqual([]);

  await page.getByRole("button", { name: "New terminal" }).click();
  await page
    .getByRole("textbox", { name: /^Shell 2/ })
    .and(page.locator(":focus"))
    .waitFor({ state: "attached" });
  await page.keyboard.type("exit 0\n");
  await page.getByRole("button", { name: "Shell 2", exact: true }).waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Close Shell", exact: true }).click();
  await page.getByRole("button", { name: "Open a terminal" }).waitFor();
  expect(complaints).toEqual([]);
});

test("the session's menu opens its agent in a terminal, whose turns join the conversation", async () => {
  const gateway = await startTestGateway({ catalogue: new AgentCatalogue({ claude: await terminalAgentEntry(await temporaryFolder()) }) });
  const sessionId = await (await gateway.connect()).createSession("claude");
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}`);
  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByText("Continue in claude").click();
  await page.locator(".terminal-view:visible .xterm.focus").waitFor();
  await page.keyboard.type("apple\n");
  await page.getByText("wrote apple").waitFor();
  await page.keyboard.press("Control+d");
  await page.getByRole("button", { name: "Open a terminal" }).waitFor();
  await page.getByText("apple", { exact: true }).filter({ visible: true }).first().waitFor();
});
