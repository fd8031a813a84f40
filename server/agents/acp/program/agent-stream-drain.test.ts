import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { AgentLog } from "./agent-log.ts";
import { AgentStream } from "./agent-stream.ts";

test("output that is unread when an agent exits arrives, although the gateway is not ready for it", async () => {
  const stdout = new PassThrough();
  const updates: unknown[] = [];
  const paused = Promise.withResolvers<void>();
  const stream = new AgentStream({
    stdin: new PassThrough(),
    stdout,
    onUpdate: (params) => void updates.push(params),
    onResult: () => undefined,
    isSlow: () => false,
    ready: () => new Promise(() => paused.resolve()),
    log: new AgentLog(() => undefined, String),
  });
  const line = (n: number) => `${JSON.stringify({ jsonrpc: "2.0", method: "session/update", params: { n } })}\n`;
  stdout.write(line(1));
  await paused.promise;
  stdout.end(line(2));
  await stream.backpressure.drain(stream.finished);
  expect(updates).toEqual([{ n: 1 }, { n: 2 }]);
});
