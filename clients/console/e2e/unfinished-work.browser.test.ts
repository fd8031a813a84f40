import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole } from "./console-page.ts";

const HOUR_MS = 3_600_000;

/** Opens a session whose first turn runs. */
async function working() {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.request({ type: "run_turn", sessionId, text: "Fix the cart" }, "ack");
  const turn = await agents.next();
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}`);
  await page.getByRole("button", { name: "Stop" }).waitFor();
  return { agents, turn, page, url: gateway.url, client, sessionId };
}

test("a command in the background stays in sight, and its turn is not announced as done", async () => {
  const { agents, turn, page } = await working();
  for (const command of ["ls", "npm test"]) {
    const toolCallId = command.replace(" ", "-");
    turn.output.emit({ type: "tool_call_start", toolCallId, toolName: "run", kind: "execute" });
    turn.output.emit({ type: "tool_call", toolCallId, toolName: "run", input: { command } });
    turn.output.emit({ type: "tool_result", toolCallId, output: null, ...(command !== "ls" && { inBackground: true }) });
  }
  agents.context?.backgroundChanged?.([{ kind: "command", title: "npm test", startedAt: Date.now() }]);
  turn.succeed();
  await page.getByRole("status").getByText("Continues after background work").waitFor({ state: "attached" });
  await page.getByRole("button", { name: "Ran 1 command" }).waitFor();
  expect(await page.getByText("started in the background").isVisible()).toBe(true);
});

test("the use of limits is loaded for the start page, and not after a turn", async () => {
  const { agents, turn, page } = await working();
  await page.waitForLoadState("networkidle");
  let loads = 0;
  page.on("request", (request) => {
    if (new URL(request.url()).pathname.endsWith("/agents")) loads++;
  });
  agents.context?.limitsChanged?.([{ name: "5-hour limit", usedPercent: 40, resetsAt: new Date(Date.now() + HOUR_MS).toISOString() }]);
  turn.succeed();
  await page.locator(".turn-end").waitFor();
  await page.getByRole("link", { name: "New task" }).click();
  await page.locator("option", { hasText: "40 % of 5-hour limit" }).waitFor({ state: "attached" });
  expect(loads).toBe(1);
});

test("a usage limit reads as a pause, and the start page names it", async () => {
  const { agents, turn, page, url } = await working();
  const resetsAt = new Date(Date.now() + HOUR_MS).toISOString();
  agents.context?.limitsChanged?.([{ name: "5-hour limit", usedPercent: 100, resetsAt }]);
  const pause = { reason: "usageLimit", limit: "5-hour limit", resetsAt } as const;
  turn.end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause, limitsSignIn: true });
  await page.getByRole("log").getByText("Paused at a usage limit").waitFor();
  await page.locator(".page-header").getByText("Paused").waitFor();
  expect(await page.locator(".failure").count()).toBe(0);
  await page.goto(url);
  await page.getByRole("combobox", { name: "Agent" }).selectOption("scripted");
  await page.getByText(/5-hour limit is reached\. It resets at \d\d:\d\d/).waitFor();
});

test("Stop at a pause returns only the person's own prompts to the text field", async () => {
  const { turn, page, client, sessionId } = await working();
  const queued = { type: "run_turn", sessionId, whenBusy: "queue" } as const;
  await client.request({ ...queued, text: "Fix the failed check", writtenBy: "gateway" }, "ack");
  await client.request({ ...queued, text: "Then the tests" }, "ack");
  const pause = { reason: "usageLimit", resetsAt: new Date(Date.now() + HOUR_MS).toISOString() } as const;
  turn.end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause, limitsSignIn: true });
  await page.getByRole("list", { name: "Next tasks" }).getByText("Then the tests").waitFor();
  await page.getByRole("region", { name: "Pause" }).getByRole("button", { name: "Stop" }).click();
  await expect.poll(() => page.locator(".composer textarea").inputValue()).toBe("Then the tests");
});
