import { expect, test } from "vitest";
import { delta, SESSION_ID } from "../../../testing/scripted-gateway.ts";
import { join, read, started } from "../testing/joined-session.ts";
import { advance, EMPTY_VIEW } from "../view/index.ts";
import type { JoinedSession } from "./session.ts";

const turn = (turnId: string) => ({ turnId, text: `Prompt ${turnId}`, userId: "eve" });
const queued = (turnId: string, position: number) => ({ type: "turn_queued", sessionId: SESSION_ID, turn: turn(turnId), position });
const reordered = (seq: number, order: string[]) => ({ type: "queue.updated", sessionId: SESSION_ID, seq, ts: 0, order, userId: "eve" });

/** Shows a session as the README does. Returns a function that reads items, and resolves with the IDs in the view's queue. */
function show(session: JoinedSession): (items: number) => Promise<string[]> {
  const loop = session.events();
  let view = advance(EMPTY_VIEW, [session.snapshot]);
  return async (items) => {
    view = advance(view, await read(loop, items));
    return view.queue.map(({ turnId }) => turnId);
  };
}

test("the view has the turns that others and the client itself have queued, until they start", async () => {
  const { client, connection, session } = await join({ afterSeq: 0 });
  const queueAfter = show(session);
  connection.send(delta(1), queued("a", 1));
  expect(await queueAfter(2)).toEqual(["a"]);
  const own = client.runTurn({ sessionId: SESSION_ID, text: "Mine", whenBusy: "queue" });
  connection.ack(await connection.next("run_turn"), { turnId: "b", queued: true, position: 2 });
  await own;
  expect(await queueAfter(1)).toEqual(["a", "b"]);
  connection.send(started(2, "c", "a"), queued("c", 2));
  expect(await queueAfter(2)).toEqual(["b", "c"]);
});

test("a replayed change of an earlier queue does not remove the turns that are queued now", async () => {
  const { connection, session } = await join({ afterSeq: 0 }, { lastSeq: 2, queuedTurns: [turn("a")] });
  const queueAfter = show(session);
  connection.send(queued("b", 2), reordered(1, []), delta(2));
  expect(await queueAfter(3)).toEqual(["a", "b"]);
});

test("the view has the turns that were queued while the connection was lost", async () => {
  const { gateway, connection, session } = await join({ afterSeq: 0 });
  const queueAfter = show(session);
  connection.drop();
  await (await gateway.open()).admit({ queuedTurns: [turn("a")] });
  expect(await queueAfter(1)).toEqual(["a"]);
});

test("a loop does not repeat the queue that the loop before it has yielded", async () => {
  const { connection, session } = await join({ afterSeq: 0 });
  connection.send(delta(1), queued("a", 1), delta(2));
  const first = session.events();
  expect((await read(first, 2))[1]).toEqual({ type: "queue", sessionId: SESSION_ID, seq: 1, turns: [turn("a")] });
  await first.return?.();
  expect(await read(session.events(), 1)).toMatchObject([{ type: "text_delta", seq: 2 }]);
});

test("the client's own turn has its clientTurnId, and its files as the gateway has stored them", async () => {
  const { client, connection, session } = await join({ afterSeq: 0 });
  const loop = session.events();
  void client.runTurn({ sessionId: SESSION_ID, text: "Plain", clientTurnId: "mine" });
  connection.ack(await connection.next("run_turn"), { turnId: "a", queued: true, position: 1 });
  expect(await read(loop, 1)).toMatchObject([{ turns: [{ turnId: "a", text: "Plain", clientTurnId: "mine" }] }]);
  void client.runTurn({ sessionId: SESSION_ID, text: "Look", attachments: [{ fileId: "f" }] });
  connection.ack(await connection.next("run_turn"), { turnId: "b", queued: true, position: 2 });
  const queuedTurns = [turn("a"), { ...turn("b"), attachments: [] }];
  await connection.admit({ queuedTurns });
  expect(await read(loop, 1)).toMatchObject([{ turns: queuedTurns }]);
});
