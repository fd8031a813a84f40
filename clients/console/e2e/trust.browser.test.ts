import { dirname } from "node:path";
import { expect, test } from "vitest";
import { createRepository, registerRepository, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings } from "./accessibility.ts";
import { DESK, expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

const FILES = {
  ".claude/settings.json": JSON.stringify({ hooks: { Stop: [{ hooks: [{ type: "command", command: "make lint\u202e" }] }] } }),
  ".mcp.json": JSON.stringify({ mcpServers: { docs: { command: "npx", args: ["docs-server", "--topic ".repeat(40)] } } }),
  "diminuendo.json": JSON.stringify({ setupCommand: "echo installed" }),
};
const TASK = "test -e .mcp.json && echo present || echo absent";

test("the programs of a repository are accepted in the conversation or on the card, and withdrawn in the settings", async () => {
  const folder = await createRepository(FILES);
  const gateway = await startTestGateway({ catalogue: shellAgents(), env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { id } = await registerRepository(gateway, { kind: "folder", location: folder, isTrusted: false });
  const saved = async () => (await gateway.request("GET", `/api/v1/repositories/${id}`)).json();
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/?repository=${id}`);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const card = page.getByRole("region", { name: "Set-up of project" });
  const task = page.getByRole("textbox", { name: "Describe a task" });
  const expectGoodPage = async (name: string) => {
    expect(await findings(page), name).toEqual([]);
    await page.setViewportSize(PHONE);
    await expectNoOverflow(page);
    await page.setViewportSize(DESK);
  };

  await page.getByLabel("Agent", { exact: true }).selectOption("shell");
  await card.getByText("hooks.Stop.0.hooks.0.command: make lintU+202E").waitFor();
  expect(await card.textContent()).toMatch(/echo installed.*\.mcp\.json.*Shortened\./);
  await expectGoodPage("card");
  await button("Dismiss").click();
  await card.waitFor({ state: "detached" });
  expect(await saved()).toMatchObject({ isTrusted: false });

  await task.fill(TASK);
  await page.keyboard.press("Enter");
  await page.getByText("absent", { exact: true }).waitFor();
  const conversation = page.url();
  await button("Accept").waitFor();
  expect(await page.locator(".left-out").textContent()).not.toContain("sessions trust");
  expect(await page.getByText("mcpServers.docs.command").isVisible()).toBe(false);
  await page.getByText("What would run").click();
  await expectGoodPage("notice");
  await button("Accept").click();
  await page.getByText("Accepted. It applies from the next message.").waitFor();
  await page.reload();
  await page.getByText("Accepted. It applies from the next message.").waitFor();

  await page.goto(`${gateway.url}/settings/repositories`);
  await button("Set-up of project").click();
  await button("Withdraw trust").click();
  await page.getByText("Not trusted:").waitFor();
  await expectGoodPage("dialog");
  await button("Accept and trust").click();
  await button("Withdraw trust").click();
  await button("Accept and trust").waitFor();

  // Without the dismissal, the card asks only for the programs. A task that was prepared before the acceptance gets them too.
  await page.evaluate(() => localStorage.removeItem("console.dismissedPrograms"));
  await page.goto(`${gateway.url}/?repository=${id}`);
  await card.getByText("docs-server").waitFor();
  expect(await card.textContent()).not.toContain("echo installed");
  await Promise.all([page.waitForResponse(/prepared-session$/), task.fill(TASK)]);
  await button("Accept").click();
  await card.waitFor({ state: "detached" });
  expect(await saved()).toMatchObject({ isTrusted: true });
  expect(await saved()).not.toHaveProperty("setupCommand");
  await task.press("Enter");
  expect(await page.getByText(/^(present|absent)$/).textContent()).toContain("present");

  await gateway.request("PATCH", `/api/v1/repositories/${id}`, { body: { isTrusted: false } });
  await page.routeWebSocket(/\/ws/, (socket) =>
    socket.connectToServer().onMessage((message) => socket.send(String(message).replace('"integration:manage",', ""))),
  );
  await page.goto(conversation);
  await page.getByText("another member who manages integrations").waitFor();
  expect(await button("Accept").count()).toBe(0);
  expect(complaints).toEqual([]);
});
