import { expect, test } from "vitest";
import { delta, TURN_ID } from "../../../testing/scripted-gateway.ts";
import { completed, join, read, seqs, started } from "../testing/joined-session.ts";
import { all } from "../testing/test-client.ts";

test("a loop and a listener that begin after a turn has run get every event since the join", async () => {
  const { connection, session } = await join({ afterSeq: 0 });
  connection.send(delta(1));
  const running = session.runTurn("hello");
  const message = await connection.next("run_turn");
  connection.ack(message, { turnId: TURN_ID });
  connection.send(started(2, message["clientTurnId"]), delta(3), completed(4));
  const turn = await running;
  expect((await all(turn)).map(({ seq }) => seq)).toEqual([2, 3, 4]);
  expect(session.cursor.afterSeq).toBe(4);
  const heard: number[] = [];
  session.on("turn_complete", ({ seq }) => heard.push(seq));
  expect(seqs(await read(session.events(), 4))).toEqual([1, 2, 3, 4]);
  expect(heard).toEqual([4]);
});

test("a loop continues where the last one was left, and the cursor waits there, also beside another loop", async () => {
  const { connection, session } = await join({ afterSeq: 0 });
  const steady = session.events();
  connection.send(delta(1), delta(2), delta(3), delta(4));
  const left = session.events();
  expect(seqs(await read(left, 2))).toEqual([1, 2]);
  await left.return?.();
  expect(seqs(await read(steady, 4))).toEqual([1, 2, 3, 4]);
  const next = session.events();
  expect(session.cursor.afterSeq).toBe(2);
  expect(seqs(await read(next, 2))).toEqual([3, 4]);
  expect(session.cursor.afterSeq).toBe(4);
});

test("a loop that waits ends when it is left from outside", async () => {
  const { session } = await join({ afterSeq: 0 });
  const loop = session.events();
  const waiting = loop.next();
  await loop.return?.();
  expect(await waiting).toEqual({ done: true, value: undefined });
});

test("who asks for several items at once gets them in their order", async () => {
  const { connection, session } = await join({ afterSeq: 0 });
  const loop = session.events();
  const items = Promise.all([loop.next(), loop.next(), loop.next()]);
  connection.send(delta(1), delta(2), delta(3));
  expect((await items).map(({ value }) => value.seq)).toEqual([1, 2, 3]);
});

test("of a log that was replaced, what is in memory no more is left out: the reset comes at once", async () => {
  const { gateway, connection, session } = await join({ afterSeq: 0 });
  const text = "x".repeat(1024 * 1024);
  for (let seq = 1; seq <= 6; seq++) connection.send(delta(seq, { text }));
  await connection.roundTrip();
  connection.drop();
  const next = await gateway.open();
  await next.admit({ resume: "reset", replayFrom: 1, lastSeq: 1, epoch: "epoch-2" });
  next.send(delta(1));
  await next.roundTrip();
  expect(seqs(await read(session.events(), 2))).toEqual(["reset", 1]);
  expect(next.unread).toEqual([]);
});

test("a slow loop of a session that was left ends when the rest cannot be read any more", async () => {
  const { client, connection, session } = await join({ afterSeq: 0 });
  const text = "x".repeat(1024 * 1024);
  for (let seq = 1; seq <= 6; seq++) connection.send(delta(seq, { text }));
  await connection.roundTrip();
  const loop = session.events();
  client.close();
  expect(await loop.next()).toEqual({ done: true, value: undefined });
});

test("each loop has everything from where it began, at its own pace", async () => {
  const { connection, session } = await join({ afterSeq: 0 });
  const first = session.events();
  connection.send(delta(1));
  expect(seqs(await read(first, 1))).toEqual([1]);
  const second = session.events();
  connection.send(delta(2), delta(3));
  expect(seqs(await read(second, 2))).toEqual([2, 3]);
  expect(seqs(await read(first, 2))).toEqual([2, 3]);
});
