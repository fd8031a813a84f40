import { randomUUID } from "node:crypto";
import { setImmediate as nextTick } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { EventLog } from "../../../packages/event-log/event-log.ts";
import type { CaptureReport } from "../../files/workspace/versions/file-versions.ts";
import type { FormerAgent } from "../hosting/agent-hosts.ts";
import { SessionLog } from "../log/session-log.ts";
import { RemoteDriver, type RemoteDriverOptions } from "./remote-driver.ts";

const CHANGE = { path: "a.txt", iteration: 1, size: 1, hash: "0".repeat(64), change: "created" } as const;

test.each(["captureOne", "captureAll"])("the host gets the result of %s only when the new version is committed", async (method) => {
  const [committing, disk, answered] = [Promise.withResolvers<void>(), Promise.withResolvers<void>(), Promise.withResolvers<number>()];
  const commit = async (drafts: readonly unknown[]) => {
    committing.resolve();
    await disk.promise;
    return drafts.map(() => Buffer.alloc(0));
  };
  const events = new EventLog({ target: { commit }, publish: () => undefined, onStall: () => undefined, now: Date.now });
  const log = new SessionLog(events, "acme", randomUUID(), 0);
  const driver = new RemoteDriver({
    log,
    loop: { state: {}, dispatch: () => log.append({ type: "file_changed", turnId: randomUUID(), ...CHANGE }) },
    workspace: { captureOne: async () => CHANGE, captureAll: async (_stop: AbortSignal, report: CaptureReport) => report.changed(CHANGE) },
  } as unknown as RemoteDriverOptions);
  const send = ({ type }: { type: string }) => type === "result" && answered.resolve(log.committedSeq);
  driver.resume({ agent: {}, link: { listen: () => undefined, send } } as unknown as FormerAgent);

  driver.receive([{ type: "call", sessionId: log.id, id: 1, method, args: [CHANGE.path] }]);
  await committing.promise;
  await nextTick();
  disk.resolve();
  expect(await answered.promise).toBe(1);
});

test("an entry of the host is logged at its level, by default as a warning", () => {
  const logger = { info: vi.fn(), warn: vi.fn() };
  const driver = new RemoteDriver({ logger, log: { id: "session" }, loop: { state: {} } } as unknown as RemoteDriverOptions);
  driver.receive([
    { type: "warn", sessionId: "session", message: "stderr", level: "info" },
    { type: "warn", sessionId: "session", message: "other" },
  ]);
  expect([logger.info, logger.warn].map(({ mock }) => mock.calls.map(([, message]) => message))).toEqual([["stderr"], ["other"]]);
});
