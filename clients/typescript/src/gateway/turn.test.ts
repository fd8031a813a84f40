import { expect, test } from "vitest";
import { delta, SESSION_ID, snapshotOf, TURN_ID } from "../../../testing/scripted-gateway.ts";
import { SessionEndedError, SessionResetError } from "../shared/errors.ts";
import { completed, join, started } from "../testing/joined-session.ts";
import { all, rejection, until } from "../testing/test-client.ts";

test("a turn yields its own events from its start to its end, whoever else runs turns", async () => {
  const { connection, session } = await join();
  const running = session.runTurn("hello", { whenBusy: "queue" });
  const message = await connection.next("run_turn");
  expect(message).toMatchObject({ sessionId: SESSION_ID, text: "hello", whenBusy: "queue" });
  const other = "33333333-3333-4333-8333-333333333333";
  connection.ack(message, { turnId: TURN_ID, queued: true, position: 1 });
  connection.send(delta(1, { turnId: other }), completed(2, other), started(3, message["clientTurnId"]), delta(4), completed(5), delta(6));
  const turn = await running;
  expect(turn.ack).toMatchObject({ queued: true, position: 1 });
  expect(turn.id).toBe(TURN_ID);
  expect(await turn.ended).toMatchObject({ type: "turn_complete", finalText: "done" });
  for (const _ of [1, 2]) {
    const events = [];
    for await (const event of turn) events.push(event.seq);
    expect(events).toEqual([3, 4, 5]);
  }
});

test("a rejected turn throws, and later turns are followed all the same", async () => {
  const { connection, session } = await join();
  const refused = rejection(session.runTurn("hello"));
  connection.refuse(await connection.next("run_turn"), "TURN_IN_PROGRESS");
  expect(await refused).toMatchObject({ code: "TURN_IN_PROGRESS" });
  const running = session.runTurn("again");
  const message = await connection.next("run_turn");
  connection.ack(message, { turnId: TURN_ID });
  connection.send(started(1, message["clientTurnId"]), completed(2));
  expect((await (await running).ended).seq).toBe(2);
});

test.each(["before the ack", "before its start", "in its middle"])("a turn whose connection is lost %s continues", async (moment) => {
  const { gateway, connection, session } = await join();
  const running = session.runTurn("hello");
  const message = await connection.next("run_turn");
  const clientTurnId = message["clientTurnId"];
  if (moment !== "before the ack") {
    connection.ack(message, { turnId: TURN_ID });
    await running;
  }
  if (moment === "in its middle") {
    connection.send(started(1, clientTurnId), delta(2));
    await until(() => session.cursor.afterSeq === 2);
  }
  connection.drop();
  const next = await gateway.open();
  const { afterSeq } = await next.next("join_session").then((join) => {
    next.send(snapshotOf(join, { lastSeq: 4 }));
    return join as unknown as { afterSeq: number };
  });
  const log = [started(1, clientTurnId), delta(2), delta(3), completed(4)];
  next.send(...log.slice(afterSeq));
  if (moment === "before the ack") {
    const again = await next.next("run_turn");
    expect(again["clientTurnId"]).toBe(clientTurnId);
    next.ack(again, { turnId: TURN_ID, duplicate: true });
  }
  const turn = await running;
  const events = [];
  for await (const event of turn) events.push(event.seq);
  expect(events).toEqual([1, 2, 3, 4]);
  expect(next.unread).toEqual([]);
});

test("a turn that is known from before is read from the log up to here, then followed", async () => {
  const { connection, session } = await join({}, { lastSeq: 6 });
  const running = session.runTurn("hello", { clientTurnId: "mine" });
  connection.ack(await connection.next("run_turn"), { turnId: TURN_ID, duplicate: true });
  connection.send(delta(7));
  const reading = all(await running);
  const page = await connection.next("get_history");
  const said = { role: "user", text: "", ts: 0 };
  connection.send({
    type: "history",
    ref: page.ref,
    sessionId: SESSION_ID,
    messages: [{ ...said, seq: 5, turnId: "x" }],
    nextBeforeSeq: 5,
  });
  const older = await connection.next("get_history");
  expect(older["beforeSeq"]).toBe(5);
  connection.send({
    type: "history",
    ref: older.ref,
    sessionId: SESSION_ID,
    messages: [{ ...said, seq: 2, turnId: TURN_ID }],
    nextBeforeSeq: null,
  });
  const other = "33333333-3333-4333-8333-333333333333";
  const log = [started(2, "mine"), delta(3), delta(4, { turnId: other }), delta(5), delta(6), delta(7)];
  for (const from of [1, 4]) {
    const events = await connection.next("get_events");
    expect(events["afterSeq"]).toBe(from);
    connection.send({
      type: "events",
      ref: events.ref,
      sessionId: SESSION_ID,
      events: log.slice(from - 1, from + 2),
      lastSeq: 7,
      hasMore: true,
    });
  }
  connection.send(completed(8));
  expect((await reading).map(({ seq }) => seq)).toEqual([2, 3, 5, 6, 7, 8]);
  expect(connection.unread).toEqual([]);
});

test("a known turn that has not begun is waited for", async () => {
  const { connection, session } = await join();
  const running = session.runTurn("hello", { clientTurnId: "mine" });
  connection.ack(await connection.next("run_turn"), { turnId: TURN_ID, duplicate: true, queued: true });
  const page = await connection.next("get_history");
  connection.send(started(1, "mine"));
  connection.send({ type: "history", ref: page.ref, sessionId: SESSION_ID, messages: [], nextBeforeSeq: null });
  connection.send(completed(2));
  const seen = [];
  for await (const event of await running) seen.push(event.seq);
  expect(seen).toEqual([1, 2]);
});

test("a known turn whose log cannot be read fails by the reason", async () => {
  const { connection, session } = await join();
  const running = session.runTurn("hello", { clientTurnId: "mine" });
  connection.ack(await connection.next("run_turn"), { turnId: TURN_ID, duplicate: true });
  connection.refuse(await connection.next("get_history"), "INTERNAL");
  const turn = await running;
  expect(await rejection(turn.ended)).toMatchObject({ code: "INTERNAL" });
  await expect(turn[Symbol.asyncIterator]().next()).rejects.toMatchObject({ code: "INTERNAL" });
});

test("a turn of a log that was replaced fails, one that is still asked for belongs to the new log", async () => {
  const { gateway, connection, session } = await join();
  const first = session.runTurn("old");
  connection.ack(await connection.next("run_turn"), { turnId: TURN_ID });
  const old = await first;
  const second = session.runTurn("new");
  const asked = await connection.next("run_turn");
  connection.drop();
  const next = await gateway.open();
  await next.admit({ resume: "reset", replayFrom: 1, epoch: "epoch-2", lastSeq: 0 });
  expect(await rejection(old.ended)).toBeInstanceOf(SessionResetError);
  const again = await next.next("run_turn");
  const turnId = "33333333-3333-4333-8333-333333333333";
  next.ack(again, { turnId });
  next.send(started(1, asked["clientTurnId"], turnId), completed(2, turnId));
  expect((await (await second).ended).seq).toBe(2);
});

test("a turn whose session is left cannot be known to end", async () => {
  const { connection, session } = await join();
  const running = session.runTurn("hello");
  connection.ack(await connection.next("run_turn"), { turnId: TURN_ID });
  const turn = await running;
  void session.leave();
  expect(await rejection(turn.ended)).toBeInstanceOf(SessionEndedError);
});
