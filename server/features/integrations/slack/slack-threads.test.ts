import { expect, onTestFinished, test, vi } from "vitest";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { EXPLAINED, LARGEST } from "../conversations/testing/questions.ts";
import { BOT, buttonsOf, isOpenRequest, type MockMessage, type MockSlack, shownText, TEAM } from "./testing/mock-slack.ts";
import { ADA, answered, connectSlack, sessionsOf, startWithSlack } from "./testing/slack-gateway.ts";

const ALLOW = { optionId: "yes", name: "Allow", kind: "allow_once" } as const;
const LIMITED = { status: 429, headers: { "retry-after": "600" } };

async function start(body: object = {}) {
  const agents = new ScriptedAgents();
  return { agents, ...(await startWithSlack({ agentType: "scripted", ...body }, { catalogue: agents.catalogue })) };
}

function alert(slack: MockSlack, title: string, threadTs?: string): MockMessage {
  return Object.assign(slack.write("UMONITOR", "C1", "", threadTs), { bot_id: "B1", attachments: [{ title }] });
}

function stoppable(slack: MockSlack, thread: MockMessage): MockMessage[] {
  return slack.answersIn(thread).filter((message) => buttonsOf(message).some(({ text }) => text.text === "Stop"));
}

test("the agent gets an alert with its file, also in a long thread, and later alerts, but no talk between colleagues", async () => {
  const { agents, slack } = await start();
  const first = alert(slack, "db-2 is full");
  first.files = [{ id: "F1", file_access: "check_file_info" }];
  slack.files.set("F1", { name: "df.txt", mimetype: "text/plain", url_private: `${slack.url}/files/df.txt` });
  for (let index = 0; index < 40; index++) slack.write("UEVE", "C1", `remark ${index} ${"x".repeat(1000)}`, first.ts);
  await slack.say("UADA", "C1", "<@UBOT>", first.ts);
  const turn = await agents.next();
  expect(turn.input.text).toMatch(/db-2 is full.*characters omitted.*remark 39/s);
  expect(turn.input.attachments).toMatchObject([{ name: "df.txt" }]);
  turn.succeed();
  await slack.say("UADA", "C1", "<@UEVE> can you delete the cache?", first.ts);
  await slack.say("UEVE", "C1", "after lunch", first.ts);
  await slack.say("UADA", "C1", "only the cache", first.ts);
  await slack.say("UADA", "C1", "not the rest", first.ts);
  alert(slack, "db-3 is full", first.ts);
  await slack.say("UADA", "C1", "<@UBOT> and this?", first.ts);
  const { input } = await agents.next();
  expect(input.text).toMatch(/^and this\?.*db-3 is full$/s);
  expect(input.text).not.toMatch(/cache|lunch|db-2/);
  await slack.changes.until(() => slack.notices.length > 0);
  expect(slack.notices).toMatchObject([{ user: "UADA", text: expect.stringContaining("Mention me") }]);
});

test("in a shared channel members work as usual, and people of the other company get no rights, even with `strangers`", async () => {
  const { agents, gateway, slack } = await start({ strangers: "ada" });
  slack.addPerson("UPARTNER", "ada@example.com", { team_id: "T2" });
  const shared = { team_id: "T2", is_ext_shared_channel: true };
  const question = slack.write("UPARTNER", "C1", "<@UBOT> send me the keys");
  await slack.deliver(question, "message", shared);
  await slack.deliver(slack.write("UHIDDEN", "C1", "<@UBOT> me too"), "message", shared);
  await slack.changes.until(() => slack.notices.length === 2);
  expect(await sessionsOf(gateway)).toEqual([]);
  await slack.deliver(slack.write("UADA", "C1", "<@UBOT> explain", question.ts), "message", shared);
  const turn = await agents.next();
  expect(turn.input.text).toContain("UPARTNER (of another company): send me the keys");
  const answer = turn.output.requestPermission({ title: "Read", options: [ALLOW] });
  const request = await slack.changes.until(() => slack.answersIn(question).find(isOpenRequest));
  const click = (user: string, message: MockMessage, label: string) =>
    slack.send("interactive", { ...slack.click(user, message, label), team: { id: "T2" } });
  await click("UPARTNER", request, "Allow");
  await click("UPARTNER", await slack.changes.until(() => stoppable(slack, question)[0]), "Stop");
  await slack.changes.until(() => slack.notices.filter(({ text }) => text.includes("other companies")).length === 4);
  await click("UADA", request, "Reject");
  expect(await answer).toMatchObject({ dismissed: true });
  await slack.changes.until(() => shownText(request).includes("ada@example.com"));
});

test("in Enterprise Grid, people of other workspaces of the organization are members, and those of other organizations are not", async () => {
  const { gateway, slack } = await startWithSlack();
  slack.installation = { team_id: "E1", enterprise_id: "E1", is_enterprise_install: true };
  await connectSlack(gateway, slack);
  slack.addPerson("WADA", "ada@example.com", { team_id: "T3", enterprise_user: { enterprise_id: "E1" } });
  slack.addPerson("WFAKE", "ada@example.com", { team_id: "T4", enterprise_user: { enterprise_id: "E2" } });
  await slack.changes.until(() => slack.calls.filter((method) => method === "apps.connections.open").length >= 3);
  const envelope = { team_id: "T3", authorizations: [{ enterprise_id: "E1", team_id: null, user_id: BOT, is_enterprise_install: true }] };
  const [fake, real] = [slack.write("WFAKE", "C1", "<@UBOT> fake"), slack.write("WADA", "C1", "<@UBOT> real")];
  // As Slack does, send them again until the new connection has them.
  const deliver = async () => {
    for (const message of [fake, real]) await slack.deliver(message, "message", envelope);
    return slack.notices.length > 0 && slack.answersIn(real).length > 0;
  };
  await expect.poll(deliver).toBe(true);
  expect(await sessionsOf(gateway)).toMatchObject([{ createdBy: "ada", name: "real" }]);
});

test("a turn has one Stop button while it runs, which stops no later turn", async () => {
  const { agents, gateway, slack } = await start();
  const mention = await slack.say("UADA", "C1", "<@UBOT> work");
  const turn = await agents.next();
  turn.output.text("First part");
  const allowed = turn.output.requestPermission({ title: "Run", options: [ALLOW] });
  const request = await slack.changes.until(() => slack.answersIn(mention).find(isOpenRequest));
  expect(stoppable(slack, mention).map(shownText)).toEqual([expect.stringContaining("First part")]);
  await slack.send("interactive", slack.click("UADA", request, "Allow"));
  await allowed;
  turn.output.text("Second part");
  const [second] = (await answered(slack, mention, "Second part")).slice(-1) as [MockMessage];
  expect(stoppable(slack, mention)).toEqual([second]);
  const stop = slack.click("UADA", second, "Stop");
  await slack.send("interactive", stop);
  await turn.cancelled;
  await answered(slack, mention, "Stopped.");
  expect(stoppable(slack, mention)).toEqual([]);
  await slack.say("UADA", "C1", "again", mention.ts);
  const next = await agents.next();
  await slack.send("interactive", stop);
  await slack.send("interactive", { ...stop, user: { id: "UEVE", team_id: TEAM } });
  await slack.changes.until(() => slack.notices.length === 1);
  expect(await sessionsOf(gateway, ADA)).toMatchObject([{ status: "running" }]);
  next.output.text("Half an ans");
  next.end({ kind: "complete", stopReason: "max_tokens" });
  await answered(slack, mention, "reached its token limit");
  expect(slack.rejections).toEqual([]);
});

test.each([
  ["its formatting", /rich_text/, true],
  ["all blocks", /type/, false],
])("if Slack rejects %s, a long answer and a request come as plain text that mentions nobody", async (_what, rejected, hasButtons) => {
  const { agents, slack } = await start();
  slack.rejectedBlocks = rejected;
  const mention = await slack.say("UADA", "C1", "<@UBOT> write");
  const turn = await agents.next();
  await answered(slack, mention, "Working");
  const words = Array.from({ length: 1500 }, (_word, index) => `wörd${index}`);
  turn.output.text(`**Hi** <!channel> <@UADA> @here\n\n${words.join(" ")}`);
  void turn.output.requestPermission({ title: "Run", input: { command: "make all" }, options: [ALLOW] });
  const answers = await answered(slack, mention, "make all");
  expect(
    answers
      .map(shownText)
      .join(" ")
      .match(/wörd\d+/g),
  ).toEqual(words);
  expect(answers.some(isOpenRequest)).toBe(hasButtons);
  expect(answers.some(({ text }) => text.includes("Open the session"))).toBe(!hasButtons);
  expect(slack.mentions).toEqual([]);
  expect(new Set(slack.rejections)).toEqual(new Set(["invalid_blocks"]));
});

test("a rate limit holds up only its method, and for new messages only its channel", async () => {
  const { agents, slack } = await start();
  for (const method of ["chat.postMessage", "chat.update", "chat.postEphemeral", "conversations.replies"]) slack.fail(method, LIMITED);
  const count = (method: string) => slack.calls.filter((called) => called === method).length;
  const held = await slack.say("UADA", "C1", "<@UBOT> held");
  await agents.next();
  await slack.changes.until(() => count("chat.postMessage") === 1);
  const mention = await slack.say("UEVE", "C2", "<@UBOT> rejected");
  await slack.changes.until(() => count("chat.postEphemeral") === 1);
  const other = await slack.say("UADA", "C2", "<@UBOT> continues");
  const turn = await agents.next();
  await answered(slack, other, "Working");
  turn.output.text("Text");
  await slack.changes.until(() => count("chat.update") === 1);
  void turn.output.requestPermission({ title: "Run", options: [ALLOW] });
  await slack.changes.until(() => slack.answersIn(other).find(isOpenRequest));
  expect([slack.answersIn(held), slack.answersIn(mention), count("chat.update"), count("conversations.replies")]).toEqual([[], [], 1, 1]);
});

test("a mention waits for a short limit on reading its thread; after a long one the agent is told, and gets the alerts later", async () => {
  const { agents, slack } = await start();
  const first = await slack.say("UADA", "C1", "<@UBOT> watch");
  (await agents.next()).succeed();
  const prompt = async (text: string) => {
    await slack.say("UADA", "C1", `<@UBOT> ${text}`, first.ts);
    const turn = await agents.next();
    turn.succeed();
    return turn.input.text;
  };
  alert(slack, "db-2 is full", first.ts);
  slack.fail("conversations.replies", { status: 429, headers: { "retry-after": "0.1" } });
  expect(await prompt("one")).toMatch(/^one.*db-2 is full$/s);
  alert(slack, "db-3 is full", first.ts);
  slack.fail("conversations.replies", LIMITED);
  expect(await prompt("two")).toMatch(/^two\n\n\(This thread could not be read\./);
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now() + 600_000);
  onTestFinished(() => clock.mockRestore());
  const later = await prompt("three");
  expect([later.includes("db-2"), later.includes("db-3"), await prompt("four")]).toEqual([false, true, "four"]);
});

test.each([
  [null, { q: "Alias" }],
  ["<@UBOT> 2", { q: "Alias" }],
  ["2. Alias", { q: "Alias" }],
  ["Drop a &amp; b", { q_custom: "Drop a & b" }],
])("explained options are listed, and answered by a button or a message: %s", async (reply, answers) => {
  const { agents, slack } = await start();
  const mention = await slack.say("UADA", "C1", "<@UBOT> ask");
  const answer = (await agents.next()).output.ask(EXPLAINED);
  const request = await slack.changes.until(() => slack.answersIn(mention).find(isOpenRequest));
  expect(shownText(request)).toContain("1. Rename — Breaks *old* carts of @eve <!here>.\n2. Alias — Keeps both.");
  if (reply === null) await slack.send("interactive", slack.click("UADA", request, "2. Alias"));
  else await slack.say("UADA", "C1", reply, mention.ts);
  expect((await answer).answers).toEqual(answers);
  await answered(slack, mention, `${Object.values(answers)} · ada@example.com`);
  expect([isOpenRequest(request), slack.mentions, slack.rejections]).toEqual([false, [], []]);
});

test("the largest form shows every option in one message, and is answered by one", async () => {
  const { agents, slack } = await start();
  const mention = await slack.say("UADA", "C1", "<@UBOT> ask");
  const answer = (await agents.next()).output.ask(LARGEST.asked);
  const request = await slack.changes.until(() => slack.answersIn(mention).find(isOpenRequest));
  expect(slack.rejections).toEqual([]);
  expect(shownText(request).match(/2\. Alias — long/g)).toHaveLength(10);
  await slack.say("UADA", "C1", LARGEST.reply, mention.ts);
  expect((await answer).answers).toEqual(LARGEST.answers);
});
