import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE, waitUntilRead } from "./console-page.ts";

test("a long prompt folds, an edit is shown once, its rejection is no failure, and a fork starts a new conversation", async () => {
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted", { name: "Cart" });
  const begin = async (text: string) => {
    await client.request({ type: "run_turn", sessionId, text, whenBusy: "queue" }, "ack");
    return agents.next();
  };
  const write = (content: string) => writeFile(join(agents.context?.workspace ?? "", "cart.js"), content);
  const first = await begin(`Read this log\n${"a line\n".repeat(40)}the last line`);
  await write("sum += price;\n");
  first.output.emit({ type: "usage.updated", inputTokens: 900, outputTokens: 40, context: { used: 50_000, size: 200_000 } });
  first.complete();
  const { output, complete } = await begin("Count the quantities");
  const content = [{ type: "diff" as const, path: "cart.js", oldText: "sum += price;\n", newText: "sum += price * quantity;\n" }];
  const call = { toolCallId: "edit", title: "Edit cart.js", kind: "edit" } as const;
  output.emit({ type: "tool_call_start", toolName: "edit", ...call });
  output.emit({ type: "tool_call_update", toolCallId: "edit", content });
  const options = [{ optionId: "no", name: "Reject", kind: "reject_once" as const }];
  const input = { path: "cart.js", old_text: "price;", new_text: "price * quantity;" };
  const answered = output.requestPermission({ toolCallId: "edit", title: call.title, input, content, options });

  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${sessionId}`);
  const log = page.getByRole("log");
  const request = page.getByRole("region", { name: "May the agent do this?" });
  await request.locator(".diff").waitFor();
  expect(await page.locator("main").evaluate((main) => main.textContent?.split("* quantity").length)).toBe(2);
  expect(await page.getByRole("meter", { name: "Context" }).innerText()).toBe("25 %");
  await waitUntilRead(page);
  await request.getByRole("button", { name: "Reject" }).click();
  await answered;
  output.emit({ type: "tool_error", toolCallId: "edit", message: "The user rejected this call." });
  await write("later\n");
  complete();
  await log.getByText("rejected by you").click();
  await log.getByText("* quantity").waitFor();
  await log.locator(".turn.finished").nth(1).waitFor();
  expect(await log.locator(".bad").count()).toBe(0);

  expect(await log.textContent()).not.toContain("the last line");
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(await findingsInBothThemes(page)).toEqual([]);
  await log.getByRole("button", { name: "Show all 42 lines" }).click();
  await log.getByText("the last line").waitFor();

  await log.getByRole("button", { name: "Fork" }).first().click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Agent").selectOption("echo");
  await dialog.getByRole("button", { name: "Fork" }).click();
  await page.getByRole("heading", { name: "Fork of Cart", level: 1 }).waitFor();
  await expect.poll(() => log.getByRole("article").count()).toBe(1);

  await page.getByPlaceholder("What should the agent do?").fill("/clear Keep the API.");
  await page.getByRole("button", { name: "Send" }).click();
  await dialog.getByRole("button", { name: "Draft a summary" }).click();
  await expect.poll(() => dialog.getByLabel("Summary").inputValue()).toMatch(/^Keep the API.\n\nUser: Read this log/);
  await dialog.getByLabel("Summary").fill("The cart adds prices.");
  await dialog.getByLabel("Agent").selectOption("scripted");
  await dialog.getByRole("button", { name: "Start the conversation" }).click();
  await log.getByText(/You started a new conversation with scripted instead of Echo/i).waitFor();
  await page.locator(".page-header").getByText("scripted").waitFor();
  await log.getByText("Summary for the agent").click();
  await log.getByText("The cart adds prices.").waitFor();
  await log.getByRole("link", { name: "Changes of this turn" }).click();
  await page.getByText("sum += price;").waitFor();
  expect(complaints).toEqual([]);
});
