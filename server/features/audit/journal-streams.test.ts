import { setImmediate as nextTick } from "node:timers/promises";
import { expect, test } from "vitest";
import { EventStreams } from "../../sessions/api/event-streams.ts";
import type { JournalReader, JournalRow, ReadOptions } from "./journal-reader.ts";
import { JournalStreams } from "./journal-streams.ts";

test("a stream whose client has gone reads no further", async () => {
  let reads = 0;
  const row: JournalRow = {
    sequence: 1,
    id: "",
    type: "session.created",
    subject: "",
    time: 1,
    actor: "system",
    correlation_id: null,
    address: null,
    data: "{}",
    change: null,
  };
  const reader = {
    ends: async () => ({ oldest: 1, newest: 1_000_000 }),
    idOf: async () => null,
    read: async (_tenantId: string, { start = 0 }: ReadOptions) => {
      reads++;
      return { rows: [{ ...row, sequence: start + 1 }], reached: start + 1, isComplete: reads === 1000 };
    },
  } as unknown as JournalReader;
  const streams = new JournalStreams(reader, { onEntries: () => () => undefined }, new EventStreams({} as never, {} as never));
  const closing = new AbortController();
  const response = { closed: closing.signal, end: async () => undefined, logger: () => ({}) as never };
  const entries = { tenantId: "acme", filter: {}, scope: () => ({ kind: "all", userId: "ada" }) as const, serialize: () => "{}" };
  const stream = (await streams.open(entries, "0", response))[Symbol.asyncIterator]();
  expect((await stream.next()).value).toBe("id: 0\n\n");
  expect((await stream.next()).value).toContain("id: 1:");
  closing.abort();
  for (let tick = 0; tick < 5; tick++) await nextTick();
  expect(reads).toBeLessThan(10);
});
