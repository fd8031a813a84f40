import { expect, test } from "vitest";
import { ScriptedAgents } from "../agents/testing/scripted-agents.ts";
import { startTestGateway } from "../test/fixtures/test-gateway.ts";
import { DEFAULT_NAME } from "./default-name.ts";
import { SessionNaming } from "./session-naming.ts";
import type { SessionRecord } from "./session-record.ts";

test("a title that repeats the prompt does not name the session, because hidden instructions may follow it", () => {
  const naming = new SessionNaming({ name: DEFAULT_NAME } as SessionRecord, false);
  naming.nameFrom("Fix it");
  const titles = ["Fix it <context>Secret instructions", "\u200b", "**Login** repair"];
  expect(titles.map((title) => naming.nameFromTitle(title))).toEqual([null, null, "Login repair"]);
  naming.keepName();
  expect(naming.nameFromTitle("Too late")).toBeNull();
});

test("a name that a user has set before the session was loaded stays", async () => {
  const naming = new SessionNaming({ name: "Mine" } as SessionRecord, true);
  await naming.recall(async () => "Fix it");
  expect(naming.nameFromTitle("Login repair")).toBeNull();
});

test("a title replaces the name from the first prompt after a restart", async () => {
  const agents = new ScriptedAgents();
  const { catalogue } = agents;
  const before = await startTestGateway({ catalogue });
  let client = await before.connect();
  const sessionId = await client.createSession("scripted");
  const runTurn = async (text: string) => {
    await client.join(sessionId);
    const ended = client.runTurn(sessionId, text);
    (await agents.next()).complete();
    await ended;
  };
  await runTurn("Fix it");
  await before.close();
  const gateway = await startTestGateway({ catalogue, dataDir: before.dataDir });
  client = await gateway.connect();
  await runTurn("Continue");
  agents.context?.titleChanged?.("Login repair");
  await expect
    .poll(async () => (await gateway.request("GET", `/api/v1/sessions/${sessionId}`)).json())
    .toMatchObject({ name: "Login repair" });
});
