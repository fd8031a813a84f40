import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { shownText } from "./testing/mock-slack.ts";
import { ADA, answered, startWithSlack } from "./testing/slack-gateway.ts";

test("limits, slow answers and failures of Slack delay messages, but none appears twice", async () => {
  const { gateway, slack } = await startWithSlack();
  slack.fail("chat.postMessage", { status: 429, headers: { "retry-after": "1" } }, { status: 500, isDone: true }, { status: 503 });
  slack.fail("chat.update", { status: 429, headers: { "retry-after": "1" } }, { afterMs: 300, body: { ok: true }, isDone: true });
  slack.fail("users.info", { status: 500 });
  const mention = await slack.say("UADA", "C1", "<@UBOT> patience");
  await answered(slack, mention, "patience");
  const next = await slack.say("UADA", "C1", "again", mention.ts);
  expect((await answered(slack, next, "again")).map(shownText)).toHaveLength(2);
  const failure = async () => (await (await gateway.request("GET", "/api/v1/integrations/slack", { token: ADA })).json())["failure"];
  await expect.poll(failure).toBeUndefined();
});

test("an answer is edited while it grows, at a rate that Slack permits", async () => {
  const agents = new ScriptedAgents();
  const { slack } = await startWithSlack({ agentType: "scripted" }, { catalogue: agents.catalogue });
  const mention = await slack.say("UADA", "C1", "<@UBOT> write");
  const turn = await agents.next();
  const answer = await slack.changes.until(() => slack.answersIn(mention)[0]);
  expect(shownText(answer)).toContain("Working");
  for (let index = 0; index < 200; index++) turn.output.text(`word${index} `);
  await slack.changes.until(() => shownText(answer).includes("word0"));
  for (let index = 200; index < 400; index++) turn.output.text(`word${index} `);
  turn.succeed();
  await slack.changes.until(() => shownText(answer).includes("word399"));
  expect(answer.edits).toBeLessThan(5);
  expect(slack.answersIn(mention)).toHaveLength(1);
});
