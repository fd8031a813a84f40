import { randomUUID } from "node:crypto";
import { onTestFinished } from "vitest";
import { type Committed, EventLog } from "../../../../packages/event-log/event-log.ts";
import { payloads } from "../../../../packages/event-log/text-frame.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { newRecord, type SessionRecord } from "../../../sessions/session-record.ts";
import { insertSession } from "../../../sessions/session-store.ts";
import { onPostgres } from "../../../test/fixtures/engine.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { Storage } from "../storage.ts";
import type { FaultListener } from "../thread-client.ts";
import { reuseThread } from "./reused-threads.ts";

export interface TestStorage {
  root: string;
  storage: Storage;
  log: EventLog;
  published: Committed[];
  faults: Parameters<FaultListener>[0][];
  close(): Promise<void>;
}

/** Opens storage with an event log in a temporary folder. It is closed at the end of the test. */
export async function openTestStorage(root?: string, openDatabases = 20): Promise<TestStorage> {
  const folder = root ?? (await temporaryFolder());
  const faults: TestStorage["faults"] = [];
  const onFault: FaultListener = (fault) => faults.push(fault);
  const cluster = await (await onPostgres())?.openClusterOf(folder, onFault);
  const { storage } =
    cluster ?? (await Storage.open({ root: folder, migrations: MIGRATIONS, openDatabases, onFault, startThread: reuseThread }));
  const published: Committed[] = [];
  const log = new EventLog({
    target: storage,
    publish: (committed) => void published.push(...committed),
    onStall: () => undefined,
    now: Date.now,
  });
  let closing: Promise<void> | undefined;
  const close = () => {
    closing ??= log
      .flush()
      .then(() => cluster?.leave())
      .then(() => storage.close());
    return closing;
  };
  onTestFinished(close);
  return { root: folder, storage, log, published, faults, close };
}

/** Adds a session to the registry of a tenant. */
export async function registerSession(storage: Storage, tenantId = "acme", id: string = randomUUID()): Promise<SessionRecord> {
  const record = newRecord(id, { agentType: "echo", name: "Test", projectId: null, metadata: {}, cwd: null, createdBy: "ada" }, 1);
  await storage.transact({ kind: "registry", tenantId }, [insertSession(record)]);
  await (await onPostgres())?.openLog(storage, tenantId, record);
  return record;
}

/** Reads all events of a session from its database. */
export async function storedEvents(storage: Storage, sessionId: string): Promise<Record<string, unknown>[]> {
  await storage.applyWal({ sessionId });
  const request = { sessionId, afterSeq: 0, untilSeq: Number.MAX_SAFE_INTEGER, maxBytes: Number.MAX_SAFE_INTEGER, maxCount: 1_000_000 };
  const { frames } = await storage.events(request);
  return [...payloads(Buffer.from(frames))].map((json) => JSON.parse(json) as Record<string, unknown>);
}
