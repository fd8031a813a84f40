import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { UserMessage } from "@ag-ui/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { TurnCharges } from "../../billing/turn-charges.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SessionsService } from "../../sessions/api/sessions-service.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { httpAgent, TestPage } from "./testing/test-page.ts";

async function setUp(agentType: string) {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const open = (token = "acme~ada", path = `ag-ui?agentType=${agentType}`) =>
    new TestPage(httpAgent(() => gateway, `/api/v1/${path}`, token));
  /** Completes the next turn of the scripted agent, and returns its input. */
  const complete = async (running: Promise<unknown>) => {
    const turn = await agents.next();
    turn.complete();
    await running;
    return turn.input;
  };
  return { agents, gateway, open, complete };
}

test("each user and tenant has a private session for a thread, once, and a new one after its deletion", async () => {
  const { gateway, open } = await setUp("echo");
  const [ada, tab, bob, eve] = [open(), open(), open("acme~bob"), open("other~ada")];
  await Promise.all([ada, tab].map((page) => page.say("One", { forwardedProps: { whenBusy: "queue" } })));
  expect(tab.sessionId).toBe(ada.sessionId);
  expect([await bob.run(), await eve.run(), bob.sessionId]).toEqual([[], [], undefined]);
  expect(await bob.say("Mine")).toEqual(["user: Mine", "assistant: Mine"]);
  const path = `/api/v1/sessions/${ada.sessionId}`;
  expect((await gateway.request("GET", path, { token: "acme~bob" })).status).toBe(404);
  await gateway.request("DELETE", path, { token: "acme~ada" });
  expect(await ada.run()).toEqual([]);
  expect(await ada.say("Again")).toEqual(["user: Again", "assistant: Again"]);
  expect(ada.sessionId).not.toBe(tab.sessionId);
});

test("a first run creates its session although a concurrent one was first, and has deleted its own again", async () => {
  const { open } = await setUp("echo");
  const create = vi.spyOn(SessionsService.prototype, "createSession").mockRejectedValueOnce(new StorageError("condition", "Not first."));
  onTestFinished(() => create.mockRestore());
  expect(await open().say("One")).toEqual(["user: One", "assistant: One"]);
});

test("a first run needs session:create, and leaves no session if it is rejected", async () => {
  const tenant = await AccessTenant.open();
  const line = "POST ag-ui?agentType=echo&visibility=tenant";
  const run = { threadId: "t", runId: "r", messages: [{ id: "m", role: "user", content: "Hi" }] };
  for (const wrong of [{ threadId: "" }, { threadId: "t".repeat(1001) }, { forwardedProps: { replacesMessageId: "other" } }]) {
    expect((await tenant.call("ada", line, { ...run, ...wrong })).status).toBe("threadId" in wrong ? 400 : 404);
  }
  expect((await tenant.ok("ada", "GET sessions")).items).toEqual([]);
  await tenant.expectNeeds(["session:create"], [line, run], "sessions");
  expect((await tenant.ok("ada", "GET sessions")).items).toMatchObject([{ name: "Hi", metadata: { threadId: "t" } }]);
});

test("context, state and files reach the agent, and a reloaded page can regenerate the message", async () => {
  const { open, complete } = await setUp("scripted");
  const page = open();
  const data = Buffer.alloc(60_000, 1).toString("base64");
  const content: UserMessage["content"] = [
    { type: "text", text: "Look" },
    { type: "image", source: { type: "data", value: data, mimeType: "image/png" }, metadata: { filename: "shot.png" } },
  ];
  page.agent.setState({ list: ["milk"] });
  page.agent.setMessages([
    { id: "s", role: "system", content: "Be brief" },
    { id: "g", role: "assistant", content: "Welcome" },
  ]);
  const tools = [{ name: "openOrder", description: "" }];
  const input = await complete(page.say(content, { tools, context: [{ description: "The open order", value: "A-1093" }] }));
  expect(input.text).toMatch(/^Look\n.*Be brief.*The open order:\nA-1093.*\["milk"\].*Welcome/s);
  expect(input.attachments).toEqual([{ name: "shot.png", mimeType: "image/png", data }]);
  const reloaded = open();
  await reloaded.run();
  expect(reloaded.agent.messages).toEqual(page.agent.messages.slice(-1));
  const again = await complete(reloaded.run({ context: [{ description: "Rows", value: "x".repeat(100_000) }] }));
  expect(again).toMatchObject({ text: "Look", attachments: [{ data }, { name: "context.txt" }] });
});

test("an edit replaces its turn, a retry starts none, and a tab that is out of date removes nothing", async () => {
  const { open } = await setUp("echo");
  const [page, tab] = [open(), open()];
  await page.say("One");
  await tab.run();
  await page.say("Two");
  page.agent.setMessages(
    page.agent.messages.map((message, index) => (index === 0 ? { id: message.id, role: "user", content: "1" } : message)),
  );
  await expect(page.run()).rejects.toThrow("remove the later messages");
  expect(await page.edit(0, "Uno", { runId: "r" })).toEqual(["user: Uno", "assistant: Uno"]);
  const [prompt, answer] = page.agent.messages;
  await page.edit(0, "Uno", { runId: "r" });
  expect(page.agent.messages).toEqual([prompt, answer]);
  expect(await page.edit(0, "Uno")).toEqual(["user: Uno", "assistant: Uno"]);
  expect(page.agent.messages[1]?.id).not.toBe(answer?.id);
  expect(await tab.say("Tab")).toEqual(["user: Uno", "assistant: Uno", "user: Tab", "assistant: Tab"]);
  expect(await open().say("New", { forwardedProps: { replacesMessageId: prompt?.id } })).toEqual(["user: New", "assistant: New"]);
});

test("an edit whose turn has no credits rewinds nothing", async () => {
  const { open } = await setUp("echo");
  const page = open();
  await page.say("One");
  vi.spyOn(TurnCharges.prototype, "reserve").mockRejectedValueOnce(new GatewayError("BUDGET_EXCEEDED", "The budget is used up."));
  await expect(page.edit(0, "Uno")).rejects.toThrow("BUDGET_EXCEEDED");
  expect(await open().run()).toEqual(["user: One", "assistant: One"]);
  expect(await page.run()).toEqual(["user: Uno", "assistant: Uno"]);
});

test("an edit needs a confirmation to undo the prompt of another member, or a file", async () => {
  const { gateway, agents, open, complete } = await setUp("scripted&visibility=tenant");
  const page = open();
  await complete(page.say("One"));
  const bob = open("acme~bob", `sessions/${page.sessionId}/ag-ui`);
  await complete(bob.say("Mine"));
  await expect(page.edit(0, "Uno")).rejects.toThrow("prompts of other members");
  expect((await bob.run()).sort()).toEqual(["user: Mine", "user: One"]);
  const running = page.run({ forwardedProps: { confirmRewind: true } });
  const turn = await agents.next();
  const file = join(gateway.workspaceOf(page.sessionId ?? ""), "work.txt");
  await writeFile(file, "work");
  turn.complete();
  expect(await running).toEqual(["user: Uno"]);
  await expect(page.edit(0, "Eins")).rejects.toThrow("changes of files");
  expect(existsSync(file)).toBe(true);
});

test("closing a stream stops the turn if the run asks for it", async () => {
  const { agents, open } = await setUp("scripted");
  const [page, tab] = [open(), open()];
  const running = page.say("Go", { forwardedProps: { whenDisconnected: "stop" } });
  await agents.next();
  const following = tab.run();
  await expect.poll(tab.shown).toEqual(["user: Go"]);
  page.agent.abortRun();
  await Promise.all([running, following]);
  expect(tab.events.at(-1)).toMatchObject({ outcome: { type: "cancelled" } });
});
