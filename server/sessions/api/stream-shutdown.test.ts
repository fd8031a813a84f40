import { setImmediate as nextTick } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { EventLog } from "../../../packages/event-log/event-log.ts";
import { exampleObject } from "../../../spec/test/example-files.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { Broadcaster } from "../log/broadcaster.ts";
import { SessionLog } from "../log/session-log.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import { EventStreams, NOT_RELAYED } from "./event-streams.ts";

const ID = "11111111-1111-4111-8111-111111111111";
const OTHER = "22222222-2222-4222-8222-222222222222";

/** A new session, and a function for opening streams of it. */
function stage() {
  const broadcaster = new Broadcaster();
  const log = new EventLog({ target: { commit: async () => [] }, publish: () => undefined, onStall: () => undefined, now: () => 0 });
  const sessionOf = ({ id = ID, visibility = "tenant", lastSeq = 0, log: sessionLog = new SessionLog(log, "acme", id, 0) }) =>
    ({
      record: { id, visibility, createdBy: "bob" },
      log: sessionLog,
      lastSettings: { load: async () => undefined },
      snapshot: () => ({
        session: exampleObject("Session", "valid-full"),
        epoch: "first",
        lastSeq,
        activeTurn: null,
        pendingRequests: [],
        queuedTurns: [],
        settings: { modes: null, options: [], commands: [] },
      }),
    }) as unknown as SessionRuntime;
  const streams = new EventStreams(broadcaster, {
    applyWal: async () => undefined,
    events: async ({ afterSeq }) => ({ frames: new Uint8Array(), count: 0, lastSeq: afterSeq }),
  });
  const open = (session: Parameters<typeof sessionOf>[0] = {}, isRelayed = false) => new Reader(streams, sessionOf(session), isRelayed);
  return { broadcaster, streams, log, open };
}

/** Reads a stream like an HTTP response. */
class Reader {
  text = "";
  readonly done: Promise<void>;
  readonly over = Promise.withResolvers<void>();
  readonly #closed = new AbortController();

  constructor(streams: EventStreams, session: SessionRuntime, isRelayed: boolean) {
    const end = () => {
      this.#closed.abort();
      return this.over.promise;
    };
    const response = { closed: this.#closed.signal, end, isRelayed, logger: () => createLogger("silent") };
    this.done = this.#read(streams.open({ session, membership: { userId: "ada" }, http: response }, {}));
  }

  async synced(): Promise<void> {
    await expect.poll(() => this.text, { interval: 1 }).toContain("session_synced");
  }

  disconnect(): void {
    this.#closed.abort();
  }

  get types(): string[] {
    return [...this.text.matchAll(/^event: (.+)$/gm)].map(([, type = ""]) => type);
  }

  async #read(stream: AsyncIterable<string>): Promise<void> {
    for await (const chunk of stream) this.text += chunk;
  }
}

test("every open stream gets server_shutdown, continues, and ends on closeAll", async () => {
  const { streams, open, broadcaster } = stage();
  const readers = [open(), open(), open()];
  for (const reader of readers) await reader.synced();
  streams.announceShutdown("Maintenance.");
  for (const reader of readers) await expect.poll(() => reader.types, { interval: 1 }).toContain("server_shutdown");
  const { data } = /event: server_shutdown\ndata: (?<data>.+)\n\n/.exec(readers[0]?.text ?? "")?.groups ?? {};
  expect(JSON.parse(data ?? "")).toEqual({
    type: "server_shutdown",
    reason: "Maintenance.",
    reconnectAfterMs: LIMITS.reconnectAfterShutdown,
  });
  expect(broadcaster.participants(ID).size).toBe(3);
  let closed = false;
  const closing = streams.closeAll().then(() => {
    closed = true;
  });
  for (const reader of readers) await reader.done;
  expect(readers.map(({ types }) => types)).toEqual(readers.map(() => ["state_snapshot", "session_synced", "server_shutdown"]));
  expect(broadcaster.participants(ID).size).toBe(0);
  // A response ends only when its client has read it.
  expect(closed).toBe(false);
  for (const reader of readers) reader.over.resolve();
  await closing;
});

test("a stream that is closed immediately after server_shutdown still delivers it", async () => {
  const { streams, open } = stage();
  const reader = open();
  reader.over.resolve();
  await reader.synced();
  streams.announceShutdown("Maintenance.");
  await streams.closeAll();
  await reader.done;
  expect(reader.types.at(-1)).toBe("server_shutdown");
});

test("no stream opens after closeAll", async () => {
  const { streams, open, broadcaster } = stage();
  await streams.closeAll();
  const late = open();
  await late.done;
  expect(late.text).toBe("");
  expect(broadcaster.participants(ID).size).toBe(0);
  await streams.closeAll();
});

test("closing the streams of a session or of this gateway's clients leaves the others open", async () => {
  const { streams, open, broadcaster } = stage();
  const [moved, direct, relayed] = [open({ id: OTHER }, true), open(), open({}, true)];
  for (const reader of [moved, direct, relayed]) reader.over.resolve();
  await nextTick();
  streams.closeSession(OTHER);
  await moved.done;
  expect(broadcaster.participants(ID).size).toBe(2);
  streams.announceShutdown("Maintenance.", NOT_RELAYED);
  await streams.closeAll(NOT_RELAYED);
  const [late, lateRelayed] = [open(), open({}, true)];
  lateRelayed.over.resolve();
  await nextTick();
  expect([direct, relayed, late, lateRelayed].map(({ types }) => types.at(-1))).toEqual([
    "server_shutdown",
    "session_synced",
    undefined,
    "session_synced",
  ]);
  expect(broadcaster.participants(ID).size).toBe(2);
  await streams.closeAll();
  await streams.closeAll(NOT_RELAYED);
  const last = open({}, true);
  await nextTick();
  expect(last.text).toBe("");
});

test("no stream opens for a client that has disconnected or lost access, and one ends when its access does", async () => {
  const { open, broadcaster } = stage();
  const [gone, hidden, restricted] = [open(), open({ visibility: "private" }), open()];
  gone.disconnect();
  await nextTick();
  expect([gone.text, hidden.text, broadcaster.participants(ID).size]).toEqual(["", "", 1]);
  await broadcaster.restrict({ tenantId: "acme", sessionId: ID, readers: ["ada"] });
  expect(broadcaster.participants(ID).size).toBe(1);
  await broadcaster.restrict({ tenantId: "acme", sessionId: ID, readers: ["bob"] });
  await restricted.done;
});

test("the snapshot is sent only when its last event is committed", async () => {
  const { open, log } = stage();
  const sessionLog = new SessionLog(log, "acme", ID, 0);
  const reader = open({ lastSeq: 1, log: sessionLog });
  await nextTick();
  expect(reader.text).toBe("");
  sessionLog.onCommitted(1);
  await reader.synced();
  expect(reader.types[0]).toBe("state_snapshot");
  reader.disconnect();
});

test("a silent stream has heartbeats until it ends", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const reader = stage().open();
  await nextTick();
  vi.advanceTimersByTime(3 * LIMITS.heartbeatInterval - 1);
  await nextTick();
  expect(reader.text.match(/^: heartbeat\n\n/gm)).toHaveLength(2);
  reader.disconnect();
  await reader.done;
  expect(vi.getTimerCount()).toBe(0);
});

test("a stream of another source does not start after a disconnect or a shutdown", async () => {
  const { streams } = stage();
  const first = (closed: AbortSignal) => {
    const response = { closed, end: async () => undefined, logger: () => createLogger("silent") };
    return streams.openFrom(response, () => ({ join: () => undefined, start: async () => "first", leave: () => undefined }));
  };
  const { signal } = new AbortController();
  const open = first(signal);
  expect((await open.next()).value).toBe("first");
  await open.return(undefined);
  expect((await first(AbortSignal.abort()).next()).done).toBe(true);
  await streams.closeAll();
  expect((await first(signal).next()).done).toBe(true);
});
