import { expect, test } from "vitest";
import type { EventSource } from "../../../../packages/event-log/replay.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import { sessionNotFound } from "../../errors.ts";
import { RemoteLog } from "./remote-log.ts";

test("the log of another gateway is read in pages after the last delivered event, until its session is deleted", async () => {
  const story: string[] = [];
  const left = Promise.withResolvers<string>();
  const events: EventSource = {
    applyWal: async () => void story.push("apply"),
    events: async ({ afterSeq, untilSeq }) => ({ frames: new Uint8Array(), count: 0, lastSeq: Math.min(afterSeq + 2, untilSeq) }),
  };
  const awaitEvents = async ({ afterSeq }: { afterSeq: number }) => {
    story.push(`await ${afterSeq}`);
    if (afterSeq === 7) throw sessionNotFound("one");
    return 7;
  };
  const key = { tenantId: "acme", sessionId: "one" };
  const log = new RemoteLog({ key, committedSeq: 4, sessions: { awaitEvents }, events, logger: testLog() });
  log.joinLog("one", {
    deliverEvents: ({ firstSeq, lastSeq }) => void story.push(`${firstSeq}-${lastSeq}`),
    flush: () => void story.push("flush"),
    leave: left.resolve,
  });
  expect(await left.promise).toBe("one");
  expect(story).toEqual(["await 4", "apply", "5-6", "flush", "7-7", "flush", "await 7"]);
});
