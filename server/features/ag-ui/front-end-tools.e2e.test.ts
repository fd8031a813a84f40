import { expect, test } from "vitest";
import { callStep, modelSession } from "../../agents/model/testing/model-session.ts";
import { httpAgent, TestPage } from "./testing/test-page.ts";

const OPEN = { name: "openOrder", description: "Shows an order", parameters: { type: "object", properties: { id: { type: "string" } } } };
const showing = (value: string, tools = [OPEN]) => ({ tools, context: [{ description: "The open order", value }] });
const opens = (id: string) => callStep(id, "openOrder", { id });

test("a model receives the results of a page's tools: at once, with the next prompt, and after a restart", async () => {
  const model = await modelSession("anthropic", { tools: [] });
  const page = new TestPage(httpAgent(() => model.gateway, "/api/v1/ag-ui?agentType=assistant"));
  const request = () => model.requests.findLast(({ body }) => body.tools !== undefined)?.body;
  const received = () => JSON.stringify(request().messages.at(-1));

  model.answers.push([opens("B"), opens("C")]);
  await page.say("Open", showing("A", [OPEN, { ...OPEN, name: "not portable" }]));
  expect(request().tools).toMatchObject([{ name: "openOrder", input_schema: OPEN.parameters }]);
  expect(page.events).toContainEqual(expect.objectContaining({ name: "agent.notice" }));
  expect(page.events.at(-1)).toMatchObject({ outcome: { type: "success", pendingToolCallIds: [expect.any(String)] } });
  page.addResult("first");
  await page.run(showing("B"));
  page.addResult("second");
  const shown = await page.run(showing("B", [OPEN, { ...OPEN, name: "refund" }]));
  const calls = ['assistant: openOrder{"id":"B"}', "tool: first", 'assistant: openOrder{"id":"C"}', "tool: second"];
  expect(shown).toEqual(["user: Open", ...calls, "assistant: Done."]);
  expect(received()).toMatch(/first.*order:\\nB.*"second"/);
  expect(request().tools).toHaveLength(2);
  page.agent.setMessages(page.agent.messages.slice(0, -1));
  expect(await page.run(showing("B")), "a retry").toEqual(shown);
  page.agent.setMessages([]);
  expect(await page.run(), "a reload").toEqual(shown);

  model.answers.push([opens("D")], [opens("E")], [opens("F")], [opens("G")]);
  await page.say("Typo", showing("B"));
  await page.edit(shown.length, "Fail", showing("B"));
  page.addResult("Error: boom", "boom");
  await page.say("Why?", showing("B"));
  expect(received()).toMatch(/"Error: boom","is_error":true.*Why\?/);
  await page.say("Never mind", showing("B"));
  expect(received()).toMatch(/returned no result.*Never mind/);

  await model.restart();
  page.addResult("late");
  expect((await page.run(showing("G"))).slice(-2)).toEqual(["tool: late", "assistant: Done."]);
  expect(received()).toContain("tool:\\nlate");
  expect(page.shown().filter((line) => line.startsWith("user"))).toEqual(["user: Open", "user: Fail", "user: Why?", "user: Never mind"]);
});
