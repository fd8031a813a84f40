import { expect, test } from "vitest";
import { BOB, startRoomsGateway } from "./testing/rooms-gateway.ts";
import { BOARD, expectCursorsToYield } from "./testing/slow-receivers.ts";

test("cursors neither use up the rate of messages, nor queue before them, nor fill pages", async () => {
  const gateway = await startRoomsGateway();
  await expectCursorsToYield(gateway);
  expect((await gateway.page(BOB, "board")).items).toMatchObject([{ data: "Hello" }]);
  expect((await gateway.page(BOB, "board", "?event=cursor")).items).toEqual([]);
});

test("a droppable event has no history, and no agent names it", async () => {
  const gateway = await startRoomsGateway();
  const events = [{ name: "message" }, { name: "*", droppable: true, history: { enabled: true, limit: 1 } }];
  const agents = [{ agentType: "echo", events: ["*", "message", "cursor"], answerEvent: "cursor" }];
  const { body } = await gateway.call(BOB, "POST", "", { ...BOARD, events, agents });
  expect(JSON.stringify(body).match(/\/(events|agents)\/[^"]+/g)).toEqual([
    "/events/1/history",
    "/agents/0/events/2",
    "/agents/0/answerEvent",
  ]);
});
