import { expect, test } from "vitest";
import { BOB, joinRoom, startRoomsGateway, trigger } from "./testing/rooms-gateway.ts";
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

test("an agent that follows all events gets no droppable ones, and answers with a reserved one", async () => {
  const gateway = await startRoomsGateway();
  const events = [...(BOARD.events ?? []), { name: "answer", backendOnly: true }];
  await gateway.create(BOB, { ...BOARD, events, agents: [{ agentType: "echo", events: ["*"], answerEvent: "answer" }] });
  await joinRoom(gateway.owner, "board", { events: ["answer"] });
  for (const event of ["cursor", "message"]) await trigger(gateway.owner, "board", event, `sent-${event}`);
  expect(JSON.stringify(await gateway.owner.next("room_event")).match(/sent-\w+/g)).toEqual(["sent-message"]);
});
