import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Step, startModelEndpoint } from "../../../server/agents/model/testing/model-endpoint.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE, waitUntilRead } from "./console-page.ts";

const KEY = "sk-of-the-newcomer";
const call = (id: string, name: string, input: object): Step => ({ call: id, name, input: JSON.stringify(input) });

/** Answers of the model to the requests of the task, in order. */
const TASK: Step[][] = [
  [call("a", "list_files", {})],
  [call("b", "write_file", { path: "hello.txt", content: "Hello\n" })],
  [call("c", "run_command", { command: "cat hello.txt" })],
  [{ text: "The file says Hello." }],
];

test("a newcomer with one key tests the agent, gives it a task, and finds everything again after a restart", async () => {
  let accepted = "another key";
  let answered = 0;
  const endpoint = await startModelEndpoint("openai", ({ headers, body }) => {
    if (headers.authorization !== `Bearer ${accepted}`) return { status: 401, body: `{"error": {"message": "Wrong key ${KEY}"}}` };
    if (body.tools === undefined) return { steps: [{ text: "OK" }] };
    if (answered > TASK.length) return { status: 429, headers: { "retry-after": "300" }, body: '{"error": {"message": "Slow down."}}' };
    return { steps: TASK[answered++] ?? [{ text: "I wrote hello.txt." }] };
  });
  const agentsFile = join(await temporaryFolder(), "agents.json");
  const entry = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", apiKey: "MY_KEY", title: "Assistant" };
  const pricing = { reserve: "1", inputTokens: "1", models: { large: { inputTokens: "3", cacheWriteTokens: "3.75", outputTokens: "15" } } };
  await writeFile(agentsFile, JSON.stringify({ assistant: { ...entry, models: [{ model: "large", title: "Large" }], pricing } }));
  const gateway = await GatewayProcess.start({ AGENTS_FILE: agentsFile, MY_KEY: KEY });
  try {
    const { page } = await openConsole(await useBrowser(), `${gateway.url}/settings/agents`);
    await page.getByText("or Large · 3 credits for 1,000 input tokens, 15 for output, 3.75 for cache writes").waitFor();
    const testButton = page.getByRole("button", { name: "Test Assistant" });
    await testButton.click();
    await page.getByText(/key/i).and(page.locator(".bad")).waitFor();
    expect(await page.content()).not.toContain(KEY);
    accepted = KEY;
    await testButton.click();
    await page.getByText("Works.").waitFor();
    expect(await findingsInBothThemes(page)).toEqual([]);
    const size = page.viewportSize() ?? PHONE;
    await page.setViewportSize(PHONE);
    await expectNoOverflow(page);
    await page.setViewportSize(size);

    await page.goto(gateway.url);
    const field = page.getByRole("textbox", { name: "Describe a task" });
    await field.fill("Write a greeting");
    await field.press("Enter");
    for (const subject of ["hello.txt", "cat hello.txt"]) {
      const permission = page.getByRole("region", { name: "May the agent do this?" }).filter({ hasText: subject });
      await permission.waitFor();
      await waitUntilRead(page);
      await permission.getByRole("button", { name: "Allow once" }).click();
    }
    await page.getByText("The file says Hello.").waitFor();

    await gateway.restart();
    await page.reload();
    await page.getByText("The file says Hello.").waitFor();
    await page.locator(".composer textarea").fill("What did you do?");
    await page.locator(".composer textarea").press("Enter");
    await page.getByText("I wrote hello.txt.").waitFor();
    expect(JSON.stringify(endpoint.requests.at(-1)?.body.messages)).toContain("cat hello.txt");

    await page.locator(".turn.finished").nth(1).waitFor();
    await page.locator(".composer textarea").fill("Continue");
    await page.locator(".composer textarea").press("Enter");
    const wait = page.getByText(/rate limit is reached\. Retrying in \d min \d+ s\. Reason: Slow down\./);
    await wait.waitFor();
    await page.reload();
    await wait.waitFor();
    await page.locator(".composer .stop").click();
    await wait.waitFor({ state: "detached" });
  } finally {
    await endpoint.close();
  }
});
