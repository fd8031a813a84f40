import { expect, test } from "vitest";
import type { AuditPage, InboxPage } from "../../../../generated/gateway/types.ts";
import type { Message } from "../../notifications/channels/message.ts";
import { webhookBodyOf } from "../../notifications/channels/webhook-channel.ts";
import { AutomatedGateway } from "../testing/automated-gateway.ts";
import { chainAfter } from "./causing-run.ts";

test("a chain has each automation once, and three runs", () => {
  const after = (automationId: string, ...ancestors: string[]) => ({ automationId, ancestors: JSON.stringify(ancestors) });
  expect([chainAfter(null, "a"), chainAfter(after("b", "a"), "c")]).toEqual([[], ["a", "b"]]);
  expect([chainAfter(after("a"), "a"), chainAfter(after("b", "a"), "a"), chainAfter(after("c", "a", "b"), "d")]).toEqual([
    null,
    null,
    null,
  ]);
});

test.each([
  ["a prompt", {}],
  ["its own session", { session: "own" }],
  ["steps", { steps: [{ type: "agent", name: "only", prompt: "Go" }] }],
])("an automation with %s is not started by its own runs, sessions, turns and notifications", async (_, fields) => {
  const acme = await AutomatedGateway.start();
  const types = ["automation_run.", "session.", "turn.", "notification.", "credits."];
  const { id } = await acme.create({ ...fields, report: "always", triggers: [{ type: "event", types }] });
  for (const fails of [true, false]) {
    await acme.run(id);
    if (fails) await acme.fail();
    else (await acme.agents.next()).succeed();
    await acme.watcher.next("inbox_item");
  }
  await acme.journalRead();
  expect((await acme.runs(id)).map(({ cause }) => cause)).toEqual(["user", "user"]);
});

test("its report and its events start no run when they come back, but a person who quotes the report does", async () => {
  const acme = await AutomatedGateway.start();
  const { id, webhookUrl = "" } = await acme.create({ report: "always", triggers: [{ type: "webhook", scheme: "none" }] });
  await acme.run(id);
  const turn = await acme.agents.next();
  turn.output.text(`Ask @ada & <!channel>, see https://example.com/a?b&c :warning: ${"**Many** words. ".repeat(200)}`);
  turn.succeed();
  await acme.watcher.next("inbox_item");
  const [entry] = (await acme.call<InboxPage>("GET", "/api/v1/inbox")).body.items;
  const sent = (url: string) => webhookBodyOf(url, { entry } as unknown as Message, "https://gateway.example") as { text: string };
  const { text } = sent("https://hooks.slack.com/services/T/B/x");
  const { body: audit } = await acme.call<AuditPage>("GET", "/api/v1/audit?type=session.created");
  const send = async (body: unknown) => (await fetch(webhookUrl, { method: "POST", body: JSON.stringify(body) })).status;
  const echoes = [
    sent("https://chat.example/hook"),
    { type: "event_callback", event: { type: "message", text: text.replace(/https:\S+/g, "<$&>") } },
    { content: sent("https://discord.com/api/webhooks/1/x").text },
    audit.items[0],
  ];
  expect(await Promise.all(echoes.map(send))).toEqual([200, 200, 200, 200]);
  const people = [
    { text: `${text} Please fix this.` },
    { content: "Why?", referenced_message: { content: text } },
    { text: "Report: Review" },
  ];
  expect(await Promise.all(people.map(send))).toEqual([202, 202, 202]);
});
