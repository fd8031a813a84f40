import { expect, onTestFinished, test, vi } from "vitest";
import type { HostMessage } from "./host-link.ts";
import type { ToHost } from "./host-protocol.ts";
import { InputReceipts } from "./input-receipts.ts";

const piece = (n: number): HostMessage[] => [
  { type: "input", sessionId: "s", n, input: { kind: "update", event: { type: "text_delta", turnId: "t", text: "a" } } },
];

function connect() {
  const sent: ToHost[] = [];
  const send = (message: ToHost) => void sent.push(message);
  const log = { id: "s", lastSeq: 0, whenCommitted: async () => undefined };
  return { sent, log, receipts: new InputReceipts({ queueTaken: send, sendSoon: send, flushTaken: () => true }, log) };
}

test("each piece of text is taken once, and few acknowledgements cover all", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { sent, receipts } = connect();
  for (let n = 1; n <= 40; n++) {
    receipts.announce(piece(n));
    receipts.take(piece(n));
    receipts.appended(piece(n));
  }
  await vi.runAllTimersAsync();
  expect(sent.filter(({ type }) => type === "taken")).toHaveLength(40);
  expect(sent.filter(({ type }) => type === "committed")).toMatchObject([{ n: 32 }, { n: 40 }]);
});

test("an input is announced again if another event has come first", () => {
  const { sent, log, receipts } = connect();
  receipts.announce(piece(1));
  log.lastSeq++;
  receipts.take(piece(1));
  expect(sent).toMatchObject([{ seq: 0 }, { seq: 1 }]);
});
