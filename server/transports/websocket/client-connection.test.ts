import type { Socket } from "node:net";
import { Writable } from "node:stream";
import { setImmediate as nextTick } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import type { WebSocket } from "ws";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { EventLog } from "../../../packages/event-log/event-log.ts";
import type { EventSource } from "../../../packages/event-log/replay.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { payloads, textFrames } from "../../../packages/event-log/text-frame.ts";
import { Broadcaster } from "../../sessions/log/broadcaster.ts";
import { SessionLog } from "../../sessions/log/session-log.ts";
import type { ClientCall } from "./client-connection.ts";
import { ClientConnection } from "./client-connection.ts";
import { ConnectionService, type ConnectionServiceOptions } from "./connection-service.ts";

const MIB = 2 ** 20;
const ZEROS = Buffer.alloc(LIMITS.sendBufferBytes);
const EVENT = { type: "session_state", status: "running", previous: "ready" } as const;

/** A connection whose client reads only when the test says so. */
function connect() {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const unread: { chunk: Buffer; done: () => void }[] = [];
  const socket = new Writable({ write: (chunk: Buffer, _encoding, done) => void unread.push({ chunk, done }) });
  const closes: number[] = [];
  const webSocket = { close: (code: number) => void closes.push(code) } as unknown as WebSocket;
  const connection = new ClientConnection("id", "127.0.0.1", webSocket, socket as unknown as Socket);
  /** Reads until nothing follows. Returns the messages, and the size of anything large. */
  const read = async () => {
    const messages: (string | number)[] = [];
    await nextTick();
    for (let next = unread.shift(); next !== undefined; next = unread.shift()) {
      messages.push(...(next.chunk.length > 1000 ? [next.chunk.length] : payloads(next.chunk)));
      next.done();
      await nextTick();
    }
    return messages;
  };
  return { connection, socket, closes, read, fill: (bytes: number) => connection.sendFrame(ZEROS.subarray(0, bytes)) };
}

/** A connection that joins sessions with two events each. An event is sent as the ID of its session and its number. */
function stage() {
  const client = connect();
  const broadcaster = new Broadcaster();
  const framesOf = (logId: string, seq: number) => textFrames([`${logId} ${seq}`]);
  const disk = { isFull: false };
  const eventLog = new EventLog({
    target: {
      async commit(drafts) {
        if (disk.isFull) throw new StorageError("full", "No space.");
        return drafts.map(({ logId, firstSeq }) => framesOf(logId, firstSeq));
      },
    },
    publish: (committed) => broadcaster.publish(committed),
    onStall: () => undefined,
    now: () => 0,
  });
  const events: EventSource = {
    applyWal: async () => undefined,
    events: async ({ logId, afterSeq }) => ({ frames: framesOf(logId, afterSeq + 1), count: 1, lastSeq: afterSeq + 1 }),
  };
  const service = new ConnectionService({ broadcaster, events } as ConnectionServiceOptions);
  const [one, two] = [new SessionLog(eventLog, "acme", "one", 2), new SessionLog(eventLog, "acme", "two", 2)];
  const join = async (log: SessionLog, cursor: { afterSeq?: number; epoch?: string } = {}, visibility = "tenant") => {
    const session = {
      record: { id: log.id, visibility, createdBy: "bob" },
      log,
      lastSettings: { load: async () => undefined },
      snapshot: () => ({ epoch: "first", lastSeq: log.lastSeq }),
    };
    const later: (() => void)[] = [];
    const afterReply = (run: () => void) => later.push(run);
    const call = { connection: client.connection, membership: { userId: "ada" }, session, afterReply } as unknown as ClientCall;
    const reply = await service.joinSession({ type: "join_session", sessionId: log.id, ...cursor }, call);
    client.connection.send(`${reply.resume} from ${reply.replayFrom} of ${log.committedSeq}`);
    for (const run of later) run();
  };
  const leave = ({ id }: SessionLog) =>
    service.leaveSession({ type: "leave_session", sessionId: id }, {
      connection: client.connection,
      session: { naming: { exclude: () => undefined } },
    } as unknown as ClientCall);
  return { ...client, broadcaster, disk, one, two, join, leave };
}

const synced = (sessionId: string, seq: number) => JSON.stringify({ type: "session_synced", sessionId, seq });

test("a client is closed as slow when its unread data exceeds the buffer, and gets nothing more", async () => {
  const { connection, socket, closes, read, fill } = connect();
  fill(LIMITS.sendBufferBytes - 3);
  connection.send("a");
  expect(closes).toEqual([]);
  connection.send("b");
  connection.close(CLOSE_CODES.SHUTDOWN, "Again.");
  expect([closes, connection.isOpen, connection.wasClosed]).toEqual([[CLOSE_CODES.SLOW_CONSUMER], false, true]);
  expect(await read()).toEqual([LIMITS.sendBufferBytes - 3, "a"]);
  connection.send("c");
  expect([await read(), socket.destroyed]).toEqual([[], false]);
  vi.advanceTimersByTime(2000);
  expect(socket.destroyed).toBe(true);
});

test("a reply that does not fit waits for the client, for ten seconds", async () => {
  const { connection, closes, read, fill } = connect();
  fill(LIMITS.sendBufferBytes - 3);
  expect(connection.reply("a")).toBeUndefined();
  expect(connection.reply("b")).toBeInstanceOf(Promise);
  expect(await read()).toEqual([LIMITS.sendBufferBytes - 3, "a", "b"]);
  vi.advanceTimersByTime(10_000);
  fill(LIMITS.sendBufferBytes);
  const waiting = connection.reply("c");
  vi.advanceTimersByTime(9999);
  await nextTick();
  expect(closes).toEqual([]);
  vi.advanceTimersByTime(1);
  await nextTick();
  expect(closes).toEqual([CLOSE_CODES.SLOW_CONSUMER]);
  connection.dispose();
  await waiting;
  expect(await read()).toEqual([LIMITS.sendBufferBytes]);
});

test("events fit behind a reply that fills the buffer, until it is read", async () => {
  const { connection, closes, read, fill } = connect();
  connection.writeReply(ZEROS);
  fill(MIB);
  expect([await read(), closes]).toEqual([[LIMITS.sendBufferBytes, MIB], []]);
  fill(LIMITS.sendBufferBytes);
  connection.send("a");
  expect(closes).toEqual([CLOSE_CODES.SLOW_CONSUMER]);
});

test("a replay pauses while more than 1 MiB is unread, and live events follow it", async () => {
  const { connection, socket, one, join, read, fill } = stage();
  fill(MIB);
  expect(connection.isBehind).toBe(false);
  await join(one, { afterSeq: 0 });
  await nextTick();
  const paused = socket.writableLength;
  one.append(EVENT);
  await one.whenPersisted();
  expect([connection.isBehind, socket.writableLength]).toEqual([true, paused]);
  expect(await read()).toEqual([MIB, "continued from 1 of 2", "one 1", "one 2", "one 3", synced("one", 3)]);
});

test("the snapshot waits for the commit of its events, which a client gets only if its cursor is before them", async () => {
  const { one, two, join, read } = stage();
  one.append(EVENT);
  await join(one);
  expect(await read()).toEqual(["live from 4 of 3", synced("one", 3)]);
  two.append(EVENT);
  await join(two, { afterSeq: 2, epoch: "first" });
  expect(await read()).toEqual(["continued from 3 of 3", "two 3", synced("two", 3)]);
});

test("joining again ends the replay before, and leaving ends only that session", async () => {
  const { connection, broadcaster, one, two, join, leave, read, fill } = stage();
  fill(2 * MIB);
  await join(two);
  await join(one, { afterSeq: 1, epoch: "another" });
  await nextTick();
  await join(one, { afterSeq: 0 });
  await nextTick();
  expect(connection.joinedCount).toBe(2);
  await leave(one);
  for (const log of [one, two]) log.append(EVENT);
  expect((await read()).slice(3)).toEqual(["reset from 1 of 2", "one 1", "continued from 1 of 2", "one 1", "two 3"]);
  expect([[...connection.joinedSessions], broadcaster.participants("one").size]).toEqual([["two"], 0]);
});

test("a join that fails leaves no subscription", async () => {
  const { connection, broadcaster, disk, one, two, join } = stage();
  await expect(join(one, {}, "private")).rejects.toMatchObject({ code: "SESSION_NOT_FOUND" });
  disk.isFull = true;
  one.append(EVENT);
  await expect(join(one)).rejects.toMatchObject({ failure: "full" });
  connection.close(CLOSE_CODES.SHUTDOWN, "Maintenance.");
  await expect(join(two)).rejects.toMatchObject({ code: "INVALID_STATE" });
  expect([connection.joinedCount, broadcaster.participants("one").size, broadcaster.participants("two").size]).toEqual([0, 0, 0]);
});

test("sessions on other gateways count against the limit, at which a session can still be joined again", async () => {
  const { connection, one, two, join } = stage();
  connection.relays = { joinedCount: LIMITS.joinedSessions - 1, renew: () => undefined, close: () => undefined };
  await join(one);
  await expect(join(two)).rejects.toMatchObject({ code: "INVALID_STATE" });
  await join(one);
});
