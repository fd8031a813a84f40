import { existsSync } from "node:fs";
import { cp, mkdir, rm } from "node:fs/promises";
import { expect, test } from "vitest";
import { SessionLog } from "../../sessions/log/session-log.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { Layout } from "./data-folder/layout.ts";
import { openTestStorage, registerSession } from "./testing/test-storage.ts";
import { deletion, events, TENANT, WriterStage } from "./testing/writer-stage.ts";

test("a tenant that was removed does not come back with the events that a killed gateway has left", async () => {
  const running = await openTestStorage();
  const { id } = await registerSession(running.storage, TENANT);
  const log = new SessionLog(running.log, TENANT, id, 0);
  log.append({ type: "text_delta", turnId: "t", text: "left behind" });
  await log.whenCommitted(log.lastSeq);
  // What `kill -9` leaves: the journal has the event, the databases do not.
  const root = await temporaryFolder();
  await cp(running.root, root, { recursive: true, filter: (path) => !path.endsWith("gateway.lock") });
  const layout = new Layout(root);
  expect(existsSync(layout.registry(TENANT))).toBe(true);
  await rm(layout.tenant(TENANT), { recursive: true });

  const next = await openTestStorage(root);
  expect(existsSync(layout.tenant(TENANT))).toBe(false);
  expect(await next.storage.hydrate(TENANT, id)).toBeNull();
  await next.storage.applyWal({ tenantId: TENANT });
  await next.close();
  expect(existsSync(layout.tenant(TENANT))).toBe(false);
  expect(next.faults).toEqual([]);
});

test("a tenant that was removed does not come back with its deleted sessions", async () => {
  const stage = await WriterStage.set();
  const { layout } = stage;
  const [deleted, trashed] = [await stage.session(), await stage.session()];
  await stage.write(50, [events(deleted, 1), deletion(deleted)]);
  await mkdir(layout.trashed(TENANT, trashed), { recursive: true });
  stage.pool.close();
  await rm(layout.tenant(TENANT), { recursive: true });
  expect(stage.restart()).toMatchObject({ faults: [] });
  await expect.poll(() => existsSync(layout.trashed(TENANT, trashed)) || existsSync(layout.session(deleted))).toBe(false);
  expect(existsSync(layout.tenant(TENANT))).toBe(false);
  expect(stage.faults).toEqual([]);
});

test("the session of a removed tenant gets no new files", async () => {
  const stage = await WriterStage.set();
  const sessionId = await stage.session();
  stage.pool.close();
  await rm(stage.layout.tenant(TENANT), { recursive: true });
  await rm(stage.layout.session(sessionId), { recursive: true });
  await stage.write(50, [events(sessionId, 1)]);
  expect(stage.restart()).toMatchObject({ faults: [] });
  expect(stage.applier.backlogBytes).toBe(0);
  expect(existsSync(stage.layout.session(sessionId))).toBe(false);
});
