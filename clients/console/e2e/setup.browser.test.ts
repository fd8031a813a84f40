import { dirname } from "node:path";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { startModelEndpoint } from "../../../server/agents/model/testing/model-endpoint.ts";
import { createRepository, git, registerRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { DESK, expectNoOverflow, openConsole, PHONE, waitUntilRead } from "./console-page.ts";
import { SHOP, shopScript } from "./vite-shop.ts";

const KEY = "sk-of-the-newcomer";
const write = (heading: string) => ({
  call: heading,
  name: "write_file",
  input: JSON.stringify({ path: "main.js", content: shopScript(heading) }),
});

/** Expects that axe finds nothing in both themes, nor on a phone, and that the page fits there. */
async function expectGoodPage(page: Page): Promise<void> {
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);
  await page.setViewportSize(DESK);
}

test("a newcomer connects a provider, runs a task, sees its preview, comments on a line, and brings the commit to the folder", async () => {
  const steps = [write("Hello"), { text: "Done." }, write("Welcome")];
  const endpoint = await startModelEndpoint("openai", ({ headers, body }) => {
    if (headers.authorization !== `Bearer ${KEY}`) return { status: 401, body: '{"error": {"message": "Wrong key"}}' };
    return { steps: [(body.tools === undefined ? undefined : steps.shift()) ?? { text: "Done." }] };
  });
  onTestFinished(endpoint.close);
  const folder = await createRepository(SHOP);
  const gateway = await startTestGateway({ env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const { id } = await registerRepository(gateway, { kind: "folder", location: folder });
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/?repository=${id}`);
  const dialog = page.getByRole("dialog");
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const link = (name: string) => page.getByRole("link", { name });

  await link("Compatible server").waitFor();
  await expectGoodPage(page);
  await link("All providers and programs").click();
  await link("Copilot CLI").click();
  await page.getByText("It is stored encrypted as COPILOT_GITHUB_TOKEN").waitFor();
  await page.goBack();
  await link("Compatible server").click();
  expect(await page.getByRole("link", { name: "Back", exact: true }).getAttribute("href")).toBe("/setup");
  await page.getByLabel("URL").fill(`${endpoint.url}/wrong`);
  await page.getByLabel("API key").fill("sk-mistyped");
  await button("Show models").click();
  await button("Type a model instead").waitFor();
  await page.getByLabel("URL").fill(`${endpoint.url}/chat/completions`);
  await button("Show models").click();
  await page.getByRole("radio", { name: "medium" }).check();
  await page.getByLabel("Name").fill("Local");
  await button("Test and start").click();
  await page
    .getByRole("alert")
    .getByText(/The test failed\..* Check the key\./)
    .waitFor();
  await expectGoodPage(page);
  await page.getByLabel("API key").fill(` ${KEY} `);
  await button("Test and start").click();

  await page.getByRole("button", { name: "Options medium" }).waitFor();
  expect(await page.getByLabel("Agent", { exact: true }).inputValue()).toBe("compatible");
  await page.getByRole("textbox", { name: "Describe a task" }).fill("Write a greeting");
  await page.keyboard.press("Enter");
  await button("Allow once").waitFor();
  await waitUntilRead(page);
  await page.getByRole("button", { name: "Allow all edits" }).click();
  await button("Rewind").waitFor();
  await link("Preview").click();
  await expect.poll(() => page.getByLabel("Run command").inputValue()).toBe("npm run dev");
  await button("Start").click();
  const preview = page.frameLocator("iframe");
  await preview.getByText("Hello at /").waitFor();
  await button("Show Preview below").click();
  await page.getByRole("link", { name: /^Changes \d/ }).click();
  await page.locator(".diff-cell.added", { hasText: "Hello" }).waitFor();
  await button("Line 1: comment").click();
  await page.keyboard.type("Say welcome.");
  await button("Done").click();

  // Until the changes of the second turn have arrived, a commit would be one of outdated files.
  const arrival = Promise.withResolvers<void>();
  await page.route(/\/changes\?/, (route) => arrival.promise.then(() => route.continue()));
  await button("Send").click();
  await preview.getByText("Welcome at /").waitFor();
  await page.locator(".turn-end", { hasText: "Done" }).nth(1).waitFor();
  expect(JSON.stringify(endpoint.requests.map(({ body }) => body))).toMatch(/`main\.js:1`\\n> document[^\n]{1,100}Say welcome\./);
  expect(await page.locator(".prompt blockquote").textContent()).toMatch(/^main\.js:1 document.*Hello/);
  expect(await button("Merge into my folder").isDisabled()).toBe(true);
  arrival.resolve();
  await button("Merge into my folder").click();
  await dialog.getByLabel("Commit message").fill("Greet");
  await dialog.getByRole("button", { name: "Merge into my folder" }).click();
  await page.locator(".split-button").getByRole("button", { name: "Archive" }).waitFor();
  expect(await git(folder, "show", "HEAD:main.js")).toBe(shopScript("Welcome").trim());

  // The test after a change passes only with the stored key.
  await page.goto(`${gateway.url}/settings/agents`);
  await link("Edit Local").click();
  await page.getByRole("radio", { name: "small" }).check();
  await button("Save and test").click();
  await button("Delete Local").waitFor();
  expect(endpoint.requests.at(-1)?.body.model).toBe("small");
  expect(await page.getByRole("button", { name: /^Delete / }).count()).toBe(1);
  await button("Delete Local").click();
  await button("Delete").click();
  await link("Edit Local").waitFor({ state: "detached" });
  await link("New task").click();
  await link("Set up an agent").waitFor();
  expect(complaints).toEqual([expect.stringContaining("400")]);
});

test("an MCP server of the tenant is added, changed, chosen for a task and deleted", async () => {
  const endpoint = await startModelEndpoint("openai", () => ({ steps: [{ text: "Done." }] }));
  onTestFinished(endpoint.close);
  const gateway = await startTestGateway();
  await gateway.request("PUT", "/api/v1/agents/local", { body: { api: "openai", url: endpoint.url, model: "m" } });
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/mcp-servers`);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await button("Add a server").click();
  await page.getByLabel("Name", { exact: true }).fill("tickets");
  await page.getByLabel("URL").fill(`${endpoint.url}/mcp`);
  await page.getByLabel("Headers").fill("X-Key: s3cr3t");
  await button("Save").click();
  await button("Edit tickets").click();
  await page.getByLabel("URL").fill(`${endpoint.url}/mcp`);
  expect(await page.getByLabel("Headers").inputValue()).toBe("X-Key: ");
  await button("Save").click();
  await page.getByRole("alert").getByText("Enter the value of X-Key again").waitFor();
  await page.getByLabel("Transport").selectOption("stdio");
  await page.getByLabel("Program", { exact: true }).fill("no-such-program");
  await page.getByLabel("Environment variables").fill("TOKEN=s3cr3t");
  await button("Save").click();
  await page.getByText("no-such-program · TOKEN").waitFor();
  await button("Edit tickets").click();
  expect(await page.getByLabel("Program", { exact: true }).inputValue()).toBe("no-such-program");
  expect(await page.getByLabel("Environment variables").inputValue()).toBe("TOKEN=");
  await page.keyboard.press("Escape");

  await page.getByRole("link", { name: "New task" }).click();
  await page.getByRole("button", { name: /^Options/ }).click();
  await button("MCP").click();
  await page.getByRole("checkbox", { name: "tickets" }).check();
  expect(await findings(page)).toEqual([]);
  await button("Done").click();
  await page.getByRole("textbox", { name: "Describe a task" }).fill("Hello");
  await page.keyboard.press("Enter");
  await page.getByText("The MCP server “tickets” is not available.").waitFor();

  await page.goto(`${gateway.url}/settings/mcp-servers`);
  await button("Delete tickets").click();
  await button("Delete").click();
  await page.getByText("There are no MCP servers yet.").waitFor();
  expect(complaints).toEqual([]);
});
