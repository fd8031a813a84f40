import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { isOpenRequest, type MockFailure, TEAM } from "./testing/mock-slack.ts";
import { ADA, answered, sessionsOf, startWithSlack } from "./testing/slack-gateway.ts";

const [BOB, CY] = ["acme~bob", "acme~cy"];
const FORBIDDEN: MockFailure = { body: { ok: false, error: "missing_scope" } };

/** Starts a gateway whose members Ada and Bob use Slack, and Cy does not. */
async function start(...settings: Parameters<typeof startWithSlack>) {
  const { gateway, slack } = await startWithSlack(...settings);
  slack.addPerson("UBOB", "bob@example.com");
  for (const token of [BOB, CY]) await sessionsOf(gateway, token);
  const seenBy = async (token: string) => (await sessionsOf(gateway, token)).map(({ name }) => name).sort();
  const ask = async (channel: string, text: string) => {
    const message = slack.write("UADA", channel, `<@UBOT> ${text}`);
    await slack.deliver(message, "app_mention");
    await answered(slack, message, text);
    return message;
  };
  const setVisibility = async (visibility: string) => {
    const [session] = await sessionsOf(gateway);
    return (await gateway.request("PATCH", `/api/v1/sessions/${session?.id}`, { token: ADA, body: { visibility } })).status;
  };
  return { gateway, slack, seenBy, ask, setVisibility };
}

test("only a channel that Slack confirms to be public starts a session that the tenant sees", async () => {
  const { slack, seenBy, ask } = await start();
  for (const flag of ["is_private", "is_mpim", "is_ext_shared", "is_org_shared", "is_pending_ext_shared"]) {
    slack.channels.set(`C${flag}`, { [flag]: true });
    await ask(`C${flag}`, flag.replaceAll("_", " "));
  }
  const failures = {
    forbidden: [FORBIDDEN],
    unknown: [{ body: { ok: false, error: "channel_not_found" } }],
    incomplete: [{ body: { ok: true, channel: { id: "C1" } } }],
    outage: [{ status: 503 }, { status: 503 }, { status: 503 }],
    recovered: [{ status: 503 }],
    public: [],
  };
  for (const [name, responses] of Object.entries(failures)) {
    slack.fail("conversations.info", ...responses);
    await ask("C1", name);
  }
  expect(await seenBy(ADA)).toHaveLength(11);
  expect(await seenBy(CY)).toEqual(["public", "recovered"]);
});

test("whoever clicks in a private thread joins its session, and nobody else finds its text or files", async () => {
  const agents = new ScriptedAgents();
  const { gateway, slack, seenBy } = await start({ agentType: "scripted" }, { catalogue: agents.catalogue });
  slack.channels.set("C1", { is_private: true });
  const mention = slack.write("UADA", "C1", "<@UBOT> severance");
  mention.files = [{ name: "severance.txt", mimetype: "text/plain", url_private: `${slack.url}/files/a.txt` }];
  await slack.deliver(mention);
  const turn = await agents.next();
  expect(turn.input.attachments).toHaveLength(1);
  const answer = turn.output.requestPermission({ title: "Read", options: [{ optionId: "yes", name: "Allow", kind: "allow_once" }] });
  const request = await slack.changes.until(() => slack.answersIn(mention).find(isOpenRequest));
  expect(await seenBy(BOB)).toEqual([]);
  await slack.send("interactive", slack.click("UBOB", request, "Allow"));
  expect(await answer).toMatchObject({ optionId: "yes" });
  turn.succeed();
  const itemsOf = async (token: string, path: string) =>
    ((await (await gateway.request("GET", `/api/v1/${path}`, { token })).json()) as { items: unknown[] }).items;
  await expect.poll(() => itemsOf(BOB, "search?q=severance")).not.toEqual([]);
  for (const path of ["sessions", "files", "search?q=severance"]) expect(await itemsOf(CY, path), path).toEqual([]);
});

test("a reply finds that the channel has become private, and its author joins; the creator can still share the session", async () => {
  const { slack, seenBy, ask, setVisibility } = await start();
  const { ts } = await ask("C1", "first");
  slack.channels.set("C1", { is_private: true });
  await answered(slack, await slack.say("UBOB", "C1", "<@UBOT> second", ts), "second");
  expect([await seenBy(BOB), await seenBy(CY)]).toEqual([["first"], []]);
  expect(await setVisibility("tenant")).toBe(200);
  await answered(slack, await slack.say("UBOB", "C1", "<@UBOT> third", ts), "third");
  expect(await seenBy(CY)).toEqual(["first"]);
});

test.each([
  { type: "message", subtype: "channel_convert_to_private", user: "UADA", ts: "1.1", channel_type: "group" },
  { type: "channel_shared", connected_team_id: "T2" },
])("the sessions of a channel become private after $type $subtype", async (event) => {
  const { slack, seenBy, ask } = await start();
  await Promise.all([ask("C1", "one"), ask("C1", "two"), ask("C12", "elsewhere")]);
  const envelope = await slack.send("events_api", { team_id: TEAM, event: { ...event, channel: "C1" } });
  await slack.changes.until(() => slack.acknowledged.includes(envelope));
  expect([await seenBy(ADA), await seenBy(CY)]).toEqual([["elsewhere", "one", "two"], ["elsewhere"]]);
});

test("an existing session can be made private unless its channel is public, and its thread keeps working", async () => {
  const { slack, seenBy, ask, setVisibility } = await start();
  const { ts } = await ask("C1", "first");
  expect([await setVisibility("private"), await seenBy(CY)]).toEqual([409, ["first"]]);
  slack.fail("conversations.info", FORBIDDEN);
  expect([await setVisibility("private"), await seenBy(CY)]).toEqual([200, []]);
  await answered(slack, await slack.say("UBOB", "C1", "<@UBOT> second", ts), "second");
  expect([await seenBy(BOB), await seenBy(CY)]).toEqual([["first"], []]);
});

test("the member for whom strangers act joins a private session only when a stranger talks to the agent", async () => {
  const { slack, seenBy } = await start({ strangers: "ada" });
  slack.channels.set("C1", { is_private: true });
  const first = await slack.say("UBOB", "C1", "<@UBOT> first");
  await answered(slack, first, "first");
  await slack.say("UEVE", "C1", "thanks", first.ts);
  await answered(slack, await slack.say("UBOB", "C1", "<@UBOT> second", first.ts), "second");
  expect(await seenBy(ADA)).toEqual([]);
  await answered(slack, await slack.say("UEVE", "C1", "<@UBOT> third", first.ts), "third");
  expect(await seenBy(ADA)).toEqual(["first"]);
});
