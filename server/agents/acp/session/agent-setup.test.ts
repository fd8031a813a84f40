import { expect, test } from "vitest";
import type { AgentSettings } from "../../runtime/agent-settings.ts";
import { PendingUpdates } from "../pending-updates.ts";
import { AgentSetup } from "./agent-setup.ts";

const modes = { currentModeId: "auto", availableModes: [{ id: "auto" }, { id: "plan" }] };
const models = { currentModelId: "small", availableModels: [{ modelId: "small" }, { modelId: "large" }] };

function select(id: string, currentValue: string, values: string[]) {
  return { id, category: id, type: "select", currentValue, options: values.map((value) => ({ value })) };
}

function open(session: object, name = "tester") {
  const reported: AgentSettings[] = [];
  const setup = new AgentSetup({ settingsChanged: (settings) => reported.push(settings), commandsChanged: () => undefined }, undefined);
  setup.answered({ method: "initialize", params: {} }, { agentInfo: { name } });
  setup.answered({ method: "session/new", params: {} }, session);
  return { setup, values: () => [reported.at(-1)?.modes?.currentModeId, ...(reported.at(-1)?.options ?? []).map(({ value }) => value)] };
}

test("models become an option that is set with session/set_model", () => {
  const { setup, values } = open({ modes, models });
  expect(values()).toEqual(["auto", "small"]);
  const request = setup.optionRequest("model", "large");
  expect(request).toEqual({ method: "session/set_model", params: { modelId: "large" } });
  setup.answered(request, {});
  expect(values()).toEqual(["auto", "large"]);
});

test("the agent's own option for the model takes precedence over its models", () => {
  const { setup, values } = open({ modes, models, configOptions: [select("model", "own", ["own"])] });
  expect(values()).toEqual(["auto", "own"]);
  expect(setup.optionRequest("model", "own").method).toBe("session/set_config_option");
});

test("the mode and the option that repeats it change together", () => {
  const configOptions = [select("mode", "auto", ["auto", "plan"])];
  const { setup, values } = open({ modes, configOptions });
  setup.answered({ method: "session/set_mode", params: { modeId: "plan" } }, {});
  expect(values()).toEqual(["plan", "plan"]);
  setup.answered(setup.optionRequest("mode", "auto"), { configOptions });
  expect(values()).toEqual(["auto", "auto"]);
});

test.each([
  ["gemini-cli", "[MODE_UPDATE] plan", true],
  ["gemini-cli", "[MODE_UPDATE] is a marker", false],
  ["tester", "[MODE_UPDATE] plan", false],
])("a message of %s with the text %j changes the mode: %s", (name, text, isMode) => {
  const { setup, values } = open({ modes }, name);
  expect(setup.update({ sessionUpdate: "agent_message_chunk", content: { type: "text", text } })).toBe(isMode);
  expect(values()).toEqual([isMode ? "plan" : "auto"]);
});

test.each([
  ["0.9.0", true],
  ["0.72.0", true],
  ["0.100.0", false],
  [undefined, false],
])("Gemini CLI %s receives errors as texts: %s", (version, isText) => {
  const { setup } = open({}, "gemini-cli");
  setup.answered({ method: "initialize", params: {} }, { agentInfo: { version } });
  expect(setup.readsErrorsAsText).toBe(isText);
});

test("updates that wait for a turn do not block the answer to a change", async () => {
  const pending = new PendingUpdates();
  pending.add({});
  await pending.readUntil(pending.whenEmpty().then(() => pending.whenEmpty()));
  expect(pending.isWaiting).toBe(true);
});

test("a program behind a wrapper script is recognized by the name that it announces", () => {
  expect(open({}, "@agentclientprotocol/codex-acp").setup.known?.programs).toContain("codex");
  expect(open({}, "tester").setup.known).toBeUndefined();
});

test.each([
  ["claude-agent-acp", true],
  ["Copilot", false],
  ["acme-agent", false],
  [undefined, true],
])("an agent with the name %s is believed to read resources: %s", (name, isBelieved) => {
  const setup = new AgentSetup({ settingsChanged: () => undefined, commandsChanged: () => undefined }, undefined);
  setup.answered({ method: "initialize", params: {} }, name === undefined ? {} : { agentInfo: { name } });
  expect(setup.readsResources).toBe(isBelieved);
});
