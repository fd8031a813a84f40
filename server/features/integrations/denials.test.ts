import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { Conversations } from "./conversations/conversations.ts";
import { isOpenRequest, type MockMessage } from "./slack/testing/mock-slack.ts";
import { answered, connectSlack, sessionsOf, startWithSlack } from "./slack/testing/slack-gateway.ts";

test("a member does in a thread only what their role permits, and lends strangers no more", async () => {
  const agents = new ScriptedAgents();
  const { gateway, slack } = await startWithSlack({ agentType: "scripted" }, { catalogue: agents.catalogue });
  const tenant = await AccessTenant.on(gateway);
  slack.addPerson("UBOB", "bob@example.com");
  const expectNotice = async (permission: string, act: () => Promise<unknown>) => {
    const count = slack.notices.length;
    await act();
    expect(await slack.changes.until(() => slack.notices[count])).toMatchObject({
      user: "UBOB",
      text: expect.stringContaining(`does not include ${permission}`),
    });
  };
  await tenant.limitBob("session:create");
  await expectNotice("session:create", () => slack.say("UBOB", "C1", "<@UBOT> work"));
  expect(await sessionsOf(gateway)).toEqual([]);

  const mention = await slack.say("UADA", "C1", "<@UBOT> work");
  const turn = await agents.next();
  turn.output.text("Working");
  const [working] = (await answered(slack, mention, "Working")) as [MockMessage];
  const stop = slack.click("UBOB", working, "Stop");
  const allowed = turn.output.requestPermission({ title: "Run", options: [{ optionId: "yes", name: "Allow", kind: "allow_once" }] });
  const allow = slack.click("UBOB", await slack.changes.until(() => slack.answersIn(mention).find(isOpenRequest)), "Allow");
  await tenant.limitBob("session:write");
  for (const click of [allow, stop]) await expectNotice("session:write", () => slack.send("interactive", click));
  await expectNotice("session:write", () => slack.say("UBOB", "C1", "<@UBOT> more", mention.ts));
  const [session] = await sessionsOf(gateway);
  expect(session).toMatchObject({ status: "waiting" });
  expect(await tenant.ok("ada", `GET sessions/${session?.id}/queue`)).toMatchObject({ items: [] });
  await tenant.limitBob("billing:write");
  await slack.send("interactive", allow);
  await allowed;
  await slack.send("interactive", stop);
  await turn.cancelled;

  const lend = async (strangers: string) => (await connectSlack(gateway, slack, { strangers }, "acme~bob")).status;
  expect(await lend("ada")).toBe(403);
  expect(JSON.stringify(await tenant.ok("ada", "GET integrations/slack"))).not.toContain("strangers");
  expect(await lend("eve")).toBe(200);
  // The connection has no signing secret, so no request can be from Slack.
  expect((await fetch(`${gateway.url}/hooks/slack/acme`, { method: "POST", body: "{}" })).status).toBe(401);
});

test.each([
  [["bob"], true, "stopped"],
  [["ada"], true, "no access"],
  [null, false, "no access"],
])("a click of bob, with the readers %j and a recipient who may read: %s, ends with: %s", async (readers, mayShow, expected) => {
  const outcome = Promise.withResolvers<string>();
  const conversations = new Conversations(
    stub({
      store: { ofThread: async () => ({ sessionId: "session" }), isPublic: async () => false, recipientOf: async () => "eve" },
      channel: { person: async () => ({}), notify: async (_thread: string, _person: string, text: string) => outcome.resolve(text) },
      participants: { memberFor: async () => memberWithout(), mayShowTo: async (userId: string) => userId !== "eve" || mayShow },
      background: { summary: async () => ({ readers }), stopTurn: async () => outcome.resolve("stopped") },
    }),
  );
  await conversations.stop("thread", "UBOB", "turn");
  expect(await outcome.promise).toContain(expected);
});
