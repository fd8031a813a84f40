import { expect, test } from "vitest";
import { ScriptedAgents, scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import { DEVELOPER } from "../../identity/people/auth/authenticator.ts";
import { type SharedGatewayOptions, useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

const COMMANDS = [{ name: "review", description: "Reviews the latest changes." }];

/** A session whose agent has reported its settings and commands in a first turn. */
async function start(options: SharedGatewayOptions = {}) {
  const agents = new ScriptedAgents();
  agents.onSet = async (context, setting, value) => {
    const { modes, options } = scriptedSettings(setting === "mode" ? String(value) : undefined, setting === "loud" && value === true);
    context.settingsChanged({ modes, options });
  };
  const gateway = await useGateway({ ...options, catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  const turn = await agents.next();
  agents.context?.settingsChanged(scriptedSettings());
  agents.context?.commandsChanged(COMMANDS);
  turn.complete();
  await client.turnEnd(turnId);
  return { agents, gateway, client, sessionId };
}

test("the snapshot has the settings and commands of the agent, also when it does not run and the gateway was restarted", async () => {
  const { gateway, client, sessionId } = await start({ isPrivate: true });
  const expected = { ...scriptedSettings(), commands: COMMANDS };
  expect((await client.join(sessionId)).settings).toEqual(expected);
  await gateway.close();
  const later = await startTestGateway({ dataDir: gateway.dataDir, catalogue: new ScriptedAgents().catalogue });
  const after = await later.connect();
  const { settings, session } = await after.join(sessionId);
  expect([settings, session.status]).toEqual([expected, "inactive"]);
  expect(await (await later.request("GET", `/api/v1/sessions/${sessionId}/settings`)).json()).toEqual(expected);
});

test("a new session has no settings", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  expect((await client.join(await client.createSession())).settings).toEqual({ modes: null, options: [], commands: [] });
});

test("modes and options are changed on both surfaces, and everyone in the session sees by whom", async () => {
  const { gateway, client, sessionId } = await start();
  expect(await client.request({ type: "set_mode", sessionId, modeId: "plan" }, "ack")).toMatchObject({
    sessionId,
    messageType: "set_mode",
  });
  const byUser = { userId: DEVELOPER.userId };
  expect(await client.next("settings.updated", ({ userId }) => userId !== undefined)).toMatchObject({
    modes: { currentModeId: "plan" },
    ...byUser,
  });
  await client.request({ type: "set_option", sessionId, optionId: "loud", value: true }, "ack");
  await client.next("settings.updated", ({ options }) => options.some(({ value }) => value === true));
  const response = await gateway.request("PATCH", `/api/v1/sessions/${sessionId}/settings`, { body: { modeId: "auto" } });
  expect([response.status, await response.json()]).toMatchObject([200, { modes: { currentModeId: "auto" }, commands: COMMANDS }]);
});

test.each([
  [{ type: "set_mode", modeId: "none" }, "/modeId", 'The agent has no mode "none". It offers: ask, auto, plan.'],
  [{ type: "set_option", optionId: "none", value: true }, "/optionId", 'The agent has no option "none". Its options are: model, loud.'],
  [{ type: "set_option", optionId: "loud", value: "true" }, "/value", 'The option "loud" must be true or false.'],
  [
    { type: "set_option", optionId: "model", value: "huge" },
    "/value",
    'The option "model" must be one of its choices. It offers: small, large.',
  ],
])("what the agent does not offer is rejected: %j", async (fields, path, message) => {
  const { client, sessionId } = await start();
  const error = await client.request({ ...fields, sessionId }, "error");
  expect(error).toMatchObject({ code: "INVALID_MESSAGE", message, details: [{ path }] });
});

test("one invalid setting of a request leaves the others unchanged", async () => {
  const { gateway, client, sessionId } = await start();
  const { lastSeq } = await client.join(sessionId);
  const body = { modeId: "plan", options: { loud: true, "a/b": true } };
  const response = await gateway.request("PATCH", `/api/v1/sessions/${sessionId}/settings`, { body });
  expect(await response.json()).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: "/body/options/a~1b" }] });
  const long = await gateway.request("PATCH", `/api/v1/sessions/${sessionId}/settings`, {
    body: { options: { ["x".repeat(100_000)]: true } },
  });
  expect([long.status, (await long.text()).length < 2000]).toEqual([400, true]);
  expect((await client.join(sessionId)).lastSeq).toBe(lastSeq);
});
