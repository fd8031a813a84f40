import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startModelEndpoint } from "../../../server/agents/model/testing/model-endpoint.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { openConsole } from "./console-page.ts";

test("MCP servers are added to an agent and a new task, are named when they fail, and are removed from the session", async () => {
  const endpoint = await startModelEndpoint("openai", () => ({ steps: [{ text: "Done." }] }));
  const agentsFile = join(await temporaryFolder(), "agents.json");
  await writeFile(agentsFile, JSON.stringify({ assistant: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m" } }));
  const gateway = await GatewayProcess.start({ AGENTS_FILE: agentsFile });
  try {
    const { page } = await openConsole(await useBrowser(), `${gateway.url}/settings/agents`);
    const dialog = page.getByRole("dialog");
    const add = async (name: string) => {
      await dialog.getByRole("button", { name: "Add a server" }).click();
      await dialog.getByLabel("Name", { exact: true }).fill(name);
      await dialog.getByRole("combobox").selectOption("stdio");
      await dialog.getByLabel("Program", { exact: true }).fill("no-such-program");
      await dialog.getByLabel("Environment variables").fill("TOKEN=s3cr3t-token");
      await dialog.getByRole("button", { name: "Save" }).click();
      await dialog.getByRole("button", { name: `Remove ${name}` }).waitFor();
      await page.keyboard.press("Escape");
    };
    await page.getByRole("button", { name: "MCP servers of assistant" }).click();
    await add("docs");

    await page.goto(gateway.url);
    await page.getByRole("button", { name: /^Options/ }).click();
    await page.getByRole("button", { name: "MCP", exact: true }).click();
    await add("tickets");
    await page.getByRole("textbox", { name: "Describe a task" }).fill("Hello");
    await page.getByRole("textbox", { name: "Describe a task" }).press("Enter");
    await page.getByText("The MCP server “tickets” is not available. Its program was not found").waitFor();

    await page.getByLabel("More actions").click();
    await page.getByRole("button", { name: "MCP servers" }).click();
    await dialog.getByText("no-such-program · TOKEN · for all sessions of the agent").waitFor();
    await dialog.getByRole("button", { name: "Remove tickets" }).click();
    await dialog.getByText("tickets").waitFor({ state: "detached" });
    expect(await dialog.locator("code").allTextContents()).toEqual(["docs"]);
  } finally {
    await endpoint.close();
  }
});
