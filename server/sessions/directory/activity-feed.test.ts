import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import type { Session, SessionActivity } from "../../../generated/gateway/types.ts";
import { payloads } from "../../../packages/event-log/text-frame.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { type ActivityReader, Broadcaster } from "../log/broadcaster.ts";
import type { ActiveSession } from "../runtime/session-activity.ts";
import { idleActivity } from "../runtime/session-activity.ts";
import { initialState } from "../state/session-state.ts";
import { ActivityFeed } from "./activity-feed.ts";

const TENANT = "acme";

const sessionOf = (id: string, name = id): Session => ({
  id,
  name,
  agentType: "echo",
  status: "inactive",
  projectId: null,
  metadata: {},
  archived: false,
  createdAt: "2030-01-01T00:00:00.000Z",
  updatedAt: "2030-01-01T00:00:00.000Z",
  lastSeq: 0,
  createdBy: "ada",
  usage: { inputTokens: 0, outputTokens: 0, cost: null },
});

const loadedSession = (session: Session): ActiveSession => ({
  record: { id: session.id, version: 1, lastSeq: 0 },
  log: { whenCommitted: () => Promise.resolve() },
  state: initialState("inactive"),
  activity: () => idleActivity(session),
});

/** A reader that accepts a batch whenever `read` is called. */
class SteppedReader implements ActivityReader {
  readonly names: string[] = [];
  readonly isBehind = false;
  #waiting = Promise.withResolvers<void>();
  #asked = Promise.withResolvers<void>();

  drained(): Promise<void> {
    this.#asked.resolve();
    return this.#waiting.promise;
  }

  /** Accepts a batch, and waits until the feed asks whether it accepts another one. */
  async read(): Promise<void> {
    await this.#asked.promise;
    this.#asked = Promise.withResolvers();
    const { resolve } = this.#waiting;
    this.#waiting = Promise.withResolvers();
    resolve();
  }

  deliverMessage(frame: Buffer): void {
    for (const json of payloads(frame)) {
      const { type, session } = JSON.parse(json) as SessionActivity | { type: string; session?: undefined };
      this.names.push(session?.name ?? type);
    }
  }

  deliverEvents(): void {}
  flush(): void {}
  leave(): void {}
}

test("sessions that change or are deleted while a reader receives the state are not reported as they were", async () => {
  const broadcaster = new Broadcaster();
  const loaded = new Map<string, ActiveSession>();
  const find = (_tenantId: string, id: string) => (loaded.has(id) ? Promise.resolve(loaded.get(id)) : undefined);
  const feed = new ActivityFeed({
    hooks: { remoteSessions: () => null },
    broadcaster,
    directory: stub({ ofTenant: async () => [], loaded: find }),
    list: stub({
      landing: async () => [],
      page: async () => ({ sessions: Array.from({ length: 53 }, (_, index) => sessionOf(`${index}`)) }),
    }),
  });
  const reader = new SteppedReader();
  broadcaster.joinTenant(TENANT, reader);
  const watching = feed.watch(TENANT, reader, 53);
  await reader.read();
  await expect.poll(() => reader.names.length, { interval: 1 }).toBe(50);
  feed.deleted(TENANT, "50");
  loaded.set("51", loadedSession(sessionOf("51", "renamed")));
  await reader.read();
  await reader.read();
  await watching;
  expect(reader.names.slice(50)).toEqual(["renamed", "52", "activity_synced"]);
});

test("a session that is renamed while the commit of another one is awaited is reported with its new name", async () => {
  const broadcaster = new Broadcaster();
  const feed = new ActivityFeed({
    hooks: { remoteSessions: () => null },
    broadcaster,
    directory: { ofTenant: async () => [], loaded: () => undefined },
    list: stub({}),
  });
  const reader = new SteppedReader();
  broadcaster.joinTenant(TENANT, reader);
  const watching = feed.watch(TENANT, reader, 0);
  await reader.read();
  await reader.read();
  await watching;

  const commit = Promise.withResolvers<void>();
  const awaited = Promise.withResolvers<void>();
  const slow = loadedSession(sessionOf("slow"));
  const whenCommitted = () => {
    awaited.resolve();
    return commit.promise;
  };
  const record = { id: "quick", version: 1, lastSeq: 0 };
  const quick: ActiveSession = {
    ...loadedSession(sessionOf("quick")),
    record,
    activity: () => idleActivity(sessionOf("quick", `v${record.version}`)),
  };
  feed.changed(TENANT, quick);
  feed.changed(TENANT, { ...slow, log: { whenCommitted } });
  await awaited.promise;
  await setImmediate();
  record.version = 2;
  commit.resolve();
  await expect.poll(() => reader.names).toEqual(["activity_synced", "v2", "slow"]);
});
