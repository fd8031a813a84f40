import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { RoomAgent, RoomEvent } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { OWNER, startRoomsGateway } from "../testing/rooms-gateway.ts";
import { CHAT_GRANT, issue } from "../testing/visitors.ts";

const FOR_MEMBERS: RoomAgent = { agentType: "scripted", events: ["*"], answerEvent: "message" };
const FOR_VISITORS: RoomAgent = { ...FOR_MEMBERS, visitors: { maxTurnsPerDay: 10 } };

async function start(dataDir: string, skipped = 0) {
  const agents = new ScriptedAgents();
  let offset = skipped;
  const gateway = await startRoomsGateway({ dataDir, catalogue: agents.catalogue, now: () => Date.now() + offset });
  const visitor = await issue(gateway, { rooms: [{ ...CHAT_GRANT, send: ["question"] }] });
  /** Sends events of a member and a visitor, the last of which is a message. Returns the names of those that the agent receives. */
  const received = async () => {
    const send = (token: string, event: string) => gateway.call(token, "POST", "/chat/events", { event });
    for (const event of ["note", "status"]) await send(OWNER, event);
    await send(visitor, "question");
    await send(OWNER, "message");
    const names: string[] = [];
    while (names.at(-1) !== "message") {
      const turn = await agents.next();
      offset += LIMITS.roomAgentInterval;
      names.push(...(turn.input.text.match(/^\{.*/gm) ?? []).map((line) => (JSON.parse(line) as RoomEvent).event));
      turn.succeed();
    }
    const states = async () => (await gateway.call(OWNER, "GET", "/chat/participants")).body["agents"];
    await expect.poll(states).toMatchObject([{ working: false }]);
    return names;
  };
  return { gateway, received };
}

test("with *, an agent for visitors gets only the events of members that it names or answers with, also after a restart", async () => {
  const dataDir = await temporaryFolder();
  const before = await start(dataDir);
  await before.gateway.create(OWNER, { id: "chat", name: "Chat", agents: [FOR_MEMBERS] });
  expect(await before.received()).toEqual(["note", "status", "message"]);
  await before.gateway.call(OWNER, "PATCH", "/chat", { agents: [FOR_VISITORS] });
  expect(await before.received()).toEqual(["question", "message"]);
  await before.gateway.close();
  const { received } = await start(dataDir, 60_000);
  expect(await received()).toEqual(["question", "message"]);
});

test("an agent for visitors gets an event of members that it names beside *", async () => {
  const { gateway, received } = await start(await temporaryFolder());
  await gateway.create(OWNER, { id: "chat", name: "Chat", agents: [{ ...FOR_VISITORS, events: ["*", "status"] }] });
  expect(await received()).toEqual(["status", "question", "message"]);
});
