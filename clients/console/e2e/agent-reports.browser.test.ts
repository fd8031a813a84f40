import { expect, test } from "vitest";
import { exceededLimit } from "../../../server/agents/sandbox/limits/exceeded-limit.ts";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("a session shows the work of a sub-agent, a notice, an exceeded limit, the size of the context and the agent's title", async () => {
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "Why does the login fail?" }, "ack");
  const { output, complete } = await agents.next();
  const { turnId } = await client.next("turn_started");
  output.emit({ type: "tool_call_start", toolCallId: "list", toolName: "List" });
  output.emit({ type: "tool_result", toolCallId: "list", output: null });
  const parentToolCallId = "task";
  output.emit({ type: "tool_call_start", toolCallId: "task", toolName: "Agent", title: "Explore the login", kind: "think" });
  output.emit({ type: "tool_call_start", toolCallId: "read", toolName: "Read", title: "Read login.ts", kind: "read", parentToolCallId });
  output.emit({ type: "tool_result", toolCallId: "read", output: "…" });
  output.emit({ type: "subagent.text", parentToolCallId, kind: "message", text: "The cookie expires at once." });
  output.emit({ type: "tool_result", toolCallId: "task", output: null });
  output.emit({ type: "agent.notice", severity: "warning", title: "The usage limit is near.", description: "It resets at noon." });
  output.emit(exceededLimit("memory", 2 ** 32, false, { killed: "program", program: "node" }));
  output.text("The cookie is the cause.");
  output.emit({ type: "usage.updated", inputTokens: 90_000, outputTokens: 400, context: { used: 50_000, size: 200_000 } });
  agents.context?.titleChanged?.("Login repair");
  complete();

  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}/plan`);
  await page.getByRole("heading", { name: "Login repair", level: 1 }).waitFor();
  await page.getByText("50,000 of 200,000 tokens").waitFor();
  await page.getByText("The usage limit is near: It resets at noon.").waitFor();
  expect(await page.locator(".note.bad").innerText()).toMatch(/memory limit of 4 GiB.*"node" was killed.*SANDBOX_MEMORY/);
  // The call is folded until a result of the search leads to it.
  expect(await page.getByText("The cookie expires at once.").isVisible()).toBe(false);
  await page.goto(`${gateway.url}/s/${sessionId}/turns/${turnId}?match=login.ts`);
  await page.getByText("The cookie expires at once.").waitFor();
  expect(await page.locator("summary:focus").innerText()).toMatch(/^Read login\.ts\s+1 line$/);
  expect(await findingsInBothThemes(page)).toEqual([]);
});

test("a finished call shows that diffs were cut, and the end of a long output", async () => {
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "Rename it" }, "ack");
  const { output, complete } = await agents.next();
  const newText = "a".repeat(5000);
  const content = Array.from({ length: 250 }, (_, index) => ({ type: "diff" as const, path: `${index}.txt`, oldText: null, newText }));
  output.emit({ type: "tool_call_start", toolCallId: "edit", toolName: "Edit", title: "Rename", kind: "edit" });
  output.emit({ type: "tool_result", toolCallId: "edit", output: null, content });
  output.text("Now the log.");
  output.emit({ type: "tool_call_start", toolCallId: "log", toolName: "Log", title: "Get the log", kind: "other" });
  output.emit({ type: "tool_result", toolCallId: "log", output: `Started\n${"ok\n".repeat(20_000)}1 failed` });
  complete();

  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}`);
  await page.locator("summary", { hasText: "Get the log" }).click();
  expect(await page.locator("pre.value").innerText()).toMatch(/^Started\n.*characters omitted.*1 failed$/s);
  await page.locator("summary", { hasText: "Rename" }).click();
  await page.getByText("[50 items cut]").waitFor();
});

test("a question is shown once, and an answer from elsewhere returns the focus to the text field", async () => {
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "Ask" }, "ack");
  const { output, complete } = await agents.next();
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}`);
  await page.getByText("Working …").waitFor();
  output.emit({ type: "tool_call_start", toolCallId: "ask", toolName: "AskUserQuestion", title: "Which one?", kind: "other" });
  void output.ask({ question: "Which one?" });
  const { requestId } = await client.next("question_requested");
  await page.locator(".request").waitFor();
  expect(await page.locator(".turn").innerText()).not.toMatch(/Which one|Working/);
  await client.request({ type: "answer_question", sessionId, requestId, dismissed: true }, "ack");
  await page.locator(".composer textarea:focus").waitFor();
  complete();

  await page.getByRole("searchbox", { name: "Find a session" }).fill("aardvark");
  await page.keyboard.press("Enter");
  await page.waitForURL(/search\?q=aardvark/);
});
