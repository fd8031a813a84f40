import { createHmac, randomUUID } from "node:crypto";
import { expect, onTestFinished, test, vi } from "vitest";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { changeRows, readRows, registryPath } from "../../../test/fixtures/disk-state.ts";
import { TenantConfiguration } from "../../settings/tenant-configuration.ts";
import { buttonsOf, isOpenRequest, MockSlack, shownText } from "./testing/mock-slack.ts";
import { ADA, answered, connectSlack, sessionsOf, startWithSlack } from "./testing/slack-gateway.ts";

test("a mention starts a session of the member, and the thread continues with it", async () => {
  const { gateway, slack } = await startWithSlack();
  const mention = await slack.say("UADA", "C1", "<@UBOT> hello &amp; welcome");
  expect(await answered(slack, mention, "hello & welcome")).toHaveLength(1);
  const reply = await slack.say("UADA", "C1", "and more", mention.ts);
  expect(await answered(slack, reply, "and more")).toHaveLength(2);
  const sessions = await sessionsOf(gateway);
  expect(sessions).toMatchObject([{ createdBy: "ada", agentType: "echo", name: "hello & welcome" }]);
  await slack.say("UADA", "C1", "not for the bot");
  await answered(slack, await slack.say("UADA", "D1", "a direct message"), "a direct message");
  expect(await sessionsOf(gateway)).toMatchObject([{ name: "a direct message", visibility: "private" }, { id: sessions[0]?.id }]);
  // Others can read the thread in the channel.
  const hidden = await gateway.request("PATCH", `/api/v1/sessions/${sessions[0]?.id}`, { token: ADA, body: { visibility: "private" } });
  expect(await hidden.json()).toMatchObject({ code: "INVALID_STATE" });
});

test("events that come several times or in the wrong order run nothing twice and lose nothing", async () => {
  const { gateway, slack } = await startWithSlack();
  const mention = slack.write("UADA", "C1", "<@UBOT> first");
  const reply = slack.write("UADA", "C1", "second", mention.ts);
  await slack.deliver(reply);
  for (const type of ["message", "app_mention", "message"] as const) await slack.deliver(mention, type);
  await answered(slack, mention, "second");
  await slack.deliver(reply);
  await slack.deliver(mention);
  const last = await slack.say("UADA", "C1", "third", mention.ts);
  const answers = await answered(slack, last, "third");
  expect(answers.map(shownText)).toEqual([
    expect.stringContaining("first"),
    expect.stringContaining("second"),
    expect.stringContaining("third"),
  ]);
  expect(await sessionsOf(gateway)).toHaveLength(1);
});

test("a permission shows the command, is answered by a click of a member, and has no buttons afterwards", async () => {
  const { gateway, slack } = await startWithSlack({ agentType: "coding-agent" });
  const mention = await slack.say("UADA", "C1", "<@UBOT> greet");
  const request = await slack.changes.until(() =>
    slack.answersIn(mention).find((message) => isOpenRequest(message) && shownText(message).includes("node hello.mjs")),
  );
  const [allow] = buttonsOf(request);
  await slack.send("interactive", slack.click("UEVE", request, allow?.text.text ?? ""));
  await slack.changes.until(() => slack.notices.some(({ user, text }) => user === "UEVE" && text.includes("members")));
  const restrict = (list: string[]) =>
    gateway.request("PATCH", "/api/v1/settings", { token: ADA, body: { settings: { "sessions.approvers": list } } });
  await restrict(["role:admin"]);
  await slack.send("interactive", slack.click("UADA", request, allow?.text.text ?? ""));
  await slack.changes.until(() => slack.notices.some(({ user, text }) => user === "UADA" && text.includes("the role admin")));
  await restrict(["turn_starter"]);
  expect(buttonsOf(request)).not.toEqual([]);
  await slack.send("interactive", slack.click("UADA", request, allow?.text.text ?? ""));
  await slack.changes.until(() => buttonsOf(request).length === 0);
  expect(shownText(request)).toContain("ada@example.com");
  // The agent asks for a name next. Answer it elsewhere.
  const question = await slack.changes.until(() =>
    slack.answersIn(mention).find((message) => message !== request && isOpenRequest(message)),
  );
  const [session] = await sessionsOf(gateway);
  const client = await gateway.connect(ADA);
  const { pendingRequests } = await client.join(session?.id ?? "");
  await client.request(
    { type: "answer_question", sessionId: session?.id, requestId: pendingRequests[0]?.requestId, dismissed: true },
    "ack",
  );
  await slack.changes.until(() => buttonsOf(question).length === 0);
  await slack.send("interactive", {
    ...slack.click("UADA", request, ""),
    actions: [{ action_id: "choice-0", value: JSON.stringify([pendingRequests[0]?.requestId, 0]) }],
  });
  await slack.changes.until(() => slack.notices.some(({ user, text }) => user === "UADA" && text.includes("answered already")));
});

test("a typed message answers a question, and a turn from the console appears with its prompt", async () => {
  const { gateway, slack } = await startWithSlack({ agentType: "coding-agent" });
  const mention = await slack.say("UADA", "D1", "greet");
  const request = await slack.changes.until(() => slack.answersIn(mention).find(isOpenRequest));
  await slack.send("interactive", slack.click("UADA", request, buttonsOf(request)[0]?.text.text ?? ""));
  await slack.changes.until(() => slack.answersIn(mention).find((message) => message !== request && isOpenRequest(message)));
  await slack.say("UADA", "D1", "Grace", mention.ts);
  await answered(slack, mention, "greets Grace");
  const [session] = await sessionsOf(gateway);
  await gateway.request("POST", `/api/v1/sessions/${session?.id}/turns`, { token: ADA, body: { text: "From <!here>", whenBusy: "queue" } });
  const prompt = await slack.changes.until(() => slack.answersIn(mention).find((message) => shownText(message).includes("From <!here>")));
  expect(shownText(prompt)).toContain("ada@example.com wrote in Diminuendo");
  expect(prompt.text).not.toContain("<!here>");
});

test("people who are no members are rejected, unless a member lends them permissions", async () => {
  const { gateway, slack } = await startWithSlack();
  slack.addPerson("UFAKE", "ada@example.com", { is_email_confirmed: false });
  slack.addPerson("UGUEST", "ada@example.com", { team_id: "T2" });
  for (const user of ["UEVE", "UFAKE", "UGUEST"]) await slack.say(user, "C1", "<@UBOT> let me in");
  await slack.changes.until(() => slack.notices.length === 3);
  expect(await sessionsOf(gateway)).toEqual([]);
  expect((await connectSlack(gateway, slack, { strangers: "nobody" })).status).toBe(400);
  expect((await connectSlack(gateway, slack, { strangers: "ada" })).status).toBe(200);
  const mention = await slack.say("UEVE", "C1", "<@UBOT> hello");
  await answered(slack, mention, "hello");
  expect(await sessionsOf(gateway)).toMatchObject([{ createdBy: "ada" }]);
});

test("a workspace belongs to one tenant, and events of another workspace are ignored", async () => {
  const { gateway, slack } = await startWithSlack();
  const other = await connectSlack(gateway, slack, {}, "other~bob");
  expect([other.status, await other.json()]).toMatchObject([409, { code: "CONFLICT" }]);
  // Another server can call its workspaces as it likes, and keeps nobody from connecting this one.
  expect((await connectSlack(gateway, await MockSlack.start(), {}, "third~eve")).status).toBe(200);
  const foreign = slack.write("UADA", "C1", "<@UBOT> foreign");
  const envelope = await slack.deliver(foreign, "message", { team_id: "T2", authorizations: [{ team_id: "T2", user_id: "UOTHER" }] });
  await slack.changes.until(() => slack.acknowledged.includes(envelope));
  await answered(slack, await slack.say("UADA", "C1", "<@UBOT> own"), "own");
  expect(await sessionsOf(gateway)).toHaveLength(1);
  expect((await gateway.request("DELETE", "/api/v1/integrations/slack", { token: ADA })).status).toBe(204);
  expect((await connectSlack(gateway, slack, {}, "other~bob")).status).toBe(200);
});

test("attached files reach the agent, but no other address gets the token", async () => {
  const agents = new ScriptedAgents();
  const { slack } = await startWithSlack({ agentType: "scripted" }, { catalogue: agents.catalogue });
  const mention = slack.write("UADA", "C1", "<@UBOT> read");
  const file = (name: string, url: string) => ({ name, mimetype: "text/plain", url_private: url });
  mention.files = [file("a.txt", `${slack.url}/files/a.txt`), file("b.txt", "https://elsewhere.example/b.txt")];
  await slack.deliver(mention);
  const { input } = await agents.next();
  expect(input.text).toBe("read\n\n(The attached file b.txt could not be read.)");
  expect(input.attachments).toMatchObject([{ name: "a.txt", data: Buffer.from("notes").toString("base64") }]);
});

test("Slack can replace the connection at any time", async () => {
  const { slack } = await startWithSlack();
  await answered(slack, await slack.say("UADA", "C1", "<@UBOT> before"), "before");
  await slack.replaceConnection();
  await answered(slack, await slack.say("UADA", "C1", "<@UBOT> after"), "after");
});

test("signed requests work without Socket Mode, and no others", async () => {
  const { gateway, slack } = await startWithSlack({ appToken: undefined, signingSecret: "secret" });
  const hook = async (body: string, { secret = "secret", age = 0, type = "application/json", tenant = gateway.tenantId("acme") } = {}) => {
    const timestamp = String(Math.floor(Date.now() / 1000) - age);
    const signature = `v0=${createHmac("sha256", secret).update(`v0:${timestamp}:${body}`).digest("hex")}`;
    return fetch(`${gateway.url}/hooks/slack/${tenant}`, {
      method: "POST",
      headers: { "content-type": type, "x-slack-request-timestamp": timestamp, "x-slack-signature": signature },
      body,
    });
  };
  const challenge = JSON.stringify({ type: "url_verification", challenge: "abc" });
  expect(await (await hook(challenge)).text()).toBe("abc");
  const { edits: _edits, ...mention } = slack.write("UADA", "C1", "<@UBOT> signed");
  const event = JSON.stringify({ team_id: "T1", event: { type: "app_mention", ...mention } });
  for (const wrong of [{ secret: "other" }, { age: 400 }, { age: -400 }, { tenant: "nobody" }])
    expect((await hook(event, wrong)).status).toBe(401);
  expect((await hook(event)).status).toBe(200);
  expect((await hook(event)).status).toBe(200);
  expect(await answered(slack, { ...mention, edits: 0 }, "signed")).toHaveLength(1);
  expect((await hook("{")).status).toBe(200);
  expect((await fetch(`${gateway.url}/hooks/unknown/acme`, { method: "POST", body: "{}" })).status).toBe(404);
});

test("settings that cannot work are not stored", async () => {
  const { gateway, slack } = await startWithSlack();
  const wrong = {
    token: { token: "wrong" },
    appToken: { appToken: "wrong" },
    agentType: { agentType: "nothing" },
    label: { label: "agent" },
  };
  for (const [field, body] of Object.entries(wrong)) {
    const response = await connectSlack(gateway, slack, body);
    expect([response.status, await response.json()]).toMatchObject([400, { details: [{ path: `/body/${field}` }] }]);
  }
  await answered(slack, await slack.say("UADA", "C1", "<@UBOT> still here"), "still here");
});

test.each([1, 0])("a direct message can become private, and shows nothing after its member has left (is_direct = %i)", async (flag) => {
  const { gateway, slack } = await startWithSlack();
  const [ada] = [await gateway.connect(ADA), await gateway.connect("acme~bob")];
  slack.addPerson("UBOB", "bob@example.com");
  const message = await slack.say("UBOB", "D1", "before");
  await answered(slack, message, "before");
  const sessionId = (await sessionsOf(gateway, "acme~bob"))[0]?.id ?? "";
  const registry = registryPath(gateway.dataDir, gateway.tenantId("acme"));
  // Earlier versions have left it at 0.
  changeRows(registry, "UPDATE conversations SET is_direct = ?", flag);
  for (const visibility of ["tenant", "private", "tenant"]) {
    expect((await gateway.request("PATCH", `/api/v1/sessions/${sessionId}`, { token: "acme~bob", body: { visibility } })).status).toBe(200);
  }
  await ada.request({ type: "manage_members", action: "remove", userId: "bob" }, "member_list");
  await ada.join(sessionId);
  const { seq } = await ada.runTurn(sessionId, "afterwards");
  await expect.poll(() => readRows(registry, `SELECT 1 FROM conversations WHERE shown_seq >= ${seq}`)).toHaveLength(1);
  expect(slack.answersIn(message).map(shownText).join()).not.toContain("afterwards");
});

test("a connection needs its project: when it is saved, when the project is deleted, and when a thread begins", async () => {
  const { gateway, slack } = await startWithSlack();
  const missing = randomUUID();
  expect(await (await connectSlack(gateway, slack, { projectId: missing })).json()).toMatchObject({
    details: [{ path: "/body/projectId" }],
  });
  const created = await gateway.request("POST", "/api/v1/projects", { token: ADA, body: { name: "Shop" } });
  const { id: projectId } = (await created.json()) as { id: string };
  await connectSlack(gateway, slack, { projectId });
  const deletion = await gateway.request("DELETE", `/api/v1/projects/${projectId}`, { token: ADA });
  expect(await deletion.json()).toMatchObject({ detail: expect.stringContaining('the integration "slack"') });
  // Earlier versions have deleted such projects.
  const lookUp = vi.spyOn(TenantConfiguration.prototype, "read").mockResolvedValue(stub({ entry: null }));
  onTestFinished(() => lookUp.mockRestore());
  await slack.say("UADA", "C1", "<@UBOT> hello");
  await slack.changes.until(() => slack.notices.some(({ text }) => text.includes("The project of the integration does not exist")));
  expect(await sessionsOf(gateway)).toEqual([]);
});
