import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import type { RecordedRunPage } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/guides/recipes.md");
const BURST = 20;
const PATIENT = { interval: 100 };

/** Follows the recipe, with an agent as the default one, and lets a burst of turns fail. */
async function burstOfFailures(defaultAgent: "assistant" | "broken") {
  const chat: string[] = [];
  const server = createServer(async (request, response) => {
    chat.push(((await json(request)) as { text: string }).text);
    response.end();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  // The model looks around, asks for something that nobody is there to permit, and then names the session.
  const calls = [
    { call: "look", name: "list_files", input: "{}" },
    { call: "run", name: "run_command", input: JSON.stringify({ command: "true" }) },
  ];
  const model = await startEndpoint("openai", ({ body }) => {
    const call = body.tools && calls[(body.messages as { role: string }[]).filter(({ role }) => role === "tool").length];
    return { steps: [call ?? { text: /failed in sessions\/[\w-]+/.exec(JSON.stringify(body.messages))?.[0] ?? "" }] };
  });
  const catalogue = new AgentCatalogue({
    assistant: { runtime: "ensemble", api: "openai", url: model.url, model: "m", default: defaultAgent === "assistant" },
    broken: { runtime: "acp", command: "/nowhere/agent", default: defaultAgent === "broken" },
  });
  const gateway = await startTestGateway({ catalogue, config: { webhookNetworks: ["127.0.0.1"] } });
  const page = PAGE.with("https://chat.example.com/hooks/team", `http://127.0.0.1:${(server.address() as AddressInfo).port}/hooks/team`);
  const { stdout, stderr, code } = await page.section("Report failed turns to a chat").runShell("curl", gateway.url);
  expect([stderr, code], stdout).toEqual(["", 0]);
  const id = /"id":"([^"]+)","name"/.exec(stdout)?.[1];
  const post = (path: string, body: object) => gateway.request("POST", `/api/v1${path}`, { body });
  const create = async () => ((await (await post("/sessions", { agentType: "broken" })).json()) as { id: string }).id;
  const sessionIds = await Promise.all(Array.from({ length: BURST }, create));
  await Promise.all(sessionIds.map((sessionId) => post(`/sessions/${sessionId}/turns`, { text: "Hello" })));
  const runs = async () =>
    ((await (await gateway.request("GET", `/api/v1/automations/${id}/runs?limit=200`)).json()) as RecordedRunPage).items;
  return { chat, sessionIds, states: async () => (await runs()).map(({ status, heldBy }) => heldBy ?? status).sort() };
}

test("each turn of a burst of failures is reported to the chat once", async () => {
  const { chat, sessionIds, states } = await burstOfFailures("assistant");
  await expect.poll(() => chat.map((text) => /failed in sessions\/([\w-]+)/.exec(text)?.[1]).sort(), PATIENT).toEqual(sessionIds.sort());
  expect(await states()).toEqual(Array(BURST).fill("succeeded"));
});

test("if the agent that reports is broken too, its failures start no runs, and the automation pauses", async () => {
  const { chat, states } = await burstOfFailures("broken");
  await expect.poll(states, PATIENT).toEqual([...Array(5).fill("failed"), ...Array(BURST - 5).fill("pause")]);
  await expect.poll(() => chat.filter((text) => text.includes("5 runs in a row")), PATIENT).toHaveLength(1);
  expect(chat).toHaveLength(5);
});
