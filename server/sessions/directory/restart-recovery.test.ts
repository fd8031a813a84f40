import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { storedEvents } from "../../core/storage/testing/test-storage.ts";
import { SessionLog } from "../log/session-log.ts";
import { newRecord } from "../session-record.ts";
import { insertSession } from "../session-store.ts";
import { NO_HOOKS, openTestSessions } from "../testing/test-sessions.ts";
import { BackgroundRecovery } from "./restart-recovery.ts";
import { SessionList } from "./session-list.ts";

const TENANT = "crashed";
const IDLE: DurableEventBody[] = [
  { type: "session_state", status: "activating", previous: "inactive" },
  { type: "session_state", status: "ready", previous: "activating" },
];
const IN_TURN: DurableEventBody[] = [
  ...IDLE,
  { type: "turn_started", turnId: randomUUID(), text: "go", userId: "ada" },
  { type: "session_state", status: "running", previous: "ready" },
];

/** Opens a tenant with the sessions that a killed gateway has left: three idle ones, and one in a turn. */
async function afterCrash() {
  const { storage, log, directory } = await openTestSessions();
  onTestFinished(() => directory.recovery.close());
  const leave = async (events: readonly DurableEventBody[]) => {
    const session = { agentType: "scripted", name: "Left", projectId: null, metadata: {}, cwd: null, createdBy: "ada" };
    const record = newRecord(randomUUID(), session, 0);
    await storage.transact({ kind: "registry", tenantId: TENANT }, [insertSession(record)]);
    const left = new SessionLog(log, TENANT, record.id, 0);
    for (const event of events) left.append(event);
    await left.whenPersisted();
    await storage.applyWal({ sessionId: record.id });
    return left;
  };
  const [working, first, second, third] = [await leave(IN_TURN), await leave(IDLE), await leave(IDLE), await leave(IDLE)];
  const list = async () =>
    (
      await new SessionList(stub({ storage, now: Date.now }), directory, NO_HOOKS).page(
        { tenantId: TENANT, userId: "ada" },
        { limit: 10, includeArchived: false },
      )
    ).sessions;
  const loaded = async () => (await directory.ofTenant(TENANT)).map(({ record }) => record.id);
  return { storage, directory, working, first, second, third, list, loaded };
}

test("a session is found only when the end of its interrupted turn is committed", async () => {
  const { directory, working, first } = await afterCrash();
  expect((await directory.find(TENANT, working.id)).log.committedSeq).toBe(IN_TURN.length + 2);
  const both = await Promise.all([directory.find(TENANT, first.id), directory.find(TENANT, first.id)]);
  expect(both.map(({ log }) => log.committedSeq)).toEqual([IDLE.length + 1, IDLE.length + 1]);
});

test("opening a tenant does not wait for idle sessions, which are listed as inactive, and keep their order when they are recovered", async () => {
  const { directory, working, list, loaded } = await afterCrash();
  await directory.openTenant(TENANT);
  directory.recovery.stopTenant(TENANT);
  const before = await list();
  expect(await loaded()).toEqual([working.id]);
  expect(before.map(({ status }) => status)).toEqual(Array(4).fill("inactive"));

  await directory.resumeTenant(TENANT);
  await expect.poll(loaded).toHaveLength(4);
  const recovered = (await list()).filter(({ id }) => id !== working.id);
  expect(recovered).toEqual(before.filter(({ id }) => id !== working.id).map((session) => ({ ...session, lastSeq: IDLE.length + 1 })));
});

test("the recovery in the background skips a deleted session, and ends an agent once that a request has ended before", async () => {
  const { storage, directory, working, first, second, third, loaded } = await afterCrash();
  await directory.openTenant(TENANT);
  directory.recovery.stopTenant(TENANT);
  await directory.recovery.complete(TENANT, [second.id]);
  directory.forget(TENANT, second.id);
  await first.recordDeletion(BY_GATEWAY);
  await directory.resumeTenant(TENANT);
  await expect.poll(loaded).toContain(third.id);
  await directory.recovery.complete(TENANT, [first.id, second.id]);
  expect((await loaded()).sort()).toEqual([working.id, second.id, third.id].sort());
  expect(await storedEvents(storage, second.id)).toHaveLength(IDLE.length + 1);
});

test("no session is loaded once the gateway shuts down", async () => {
  const { directory, working, first, loaded } = await afterCrash();
  await directory.openTenant(TENANT);
  directory.recovery.close();
  await directory.resumeTenant(TENANT);
  await directory.recovery.complete(TENANT, [first.id]);
  expect(await loaded()).toEqual([working.id]);
});

test("sessions are recovered once and in order, except those of a tenant that was stopped, and later ones too", async () => {
  const recovered: string[] = [];
  const recovery = new BackgroundRecovery(async (tenantId, sessionId) => void recovered.push(`${tenantId} ${sessionId}`));
  recovery.add("globex", ["a", "b"]);
  recovery.add("acme", ["c", "d"]);
  recovery.add("acme", ["c"]);
  recovery.cancel("globex");
  await expect.poll(() => recovered, { interval: 5 }).toEqual(["acme c", "acme d"]);
  recovery.add("acme", ["e"]);
  recovery.cancel();
  recovery.add("globex", ["f"]);
  await expect.poll(() => recovered.slice(2), { interval: 5 }).toEqual(["globex f"]);
});
