import { type ChildProcess, fork } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { expect, onTestFinished } from "vitest";
import type { DataSync } from "../../../../packages/event-log/data-sync.ts";
import { lastUnambiguousSeq } from "../../../../packages/event-log/epoch.ts";
import { SECTION } from "../../../../packages/event-log/wal-format.ts";
import { eventually } from "../../../../scripts/test/eventually.ts";
import { Storage } from "../../../core/storage/storage.ts";
import { storedEvents } from "../../../core/storage/testing/test-storage.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { newRecord } from "../../../sessions/session-record.ts";
import { insertSession } from "../../../sessions/session-store.ts";
import type { SimulatedDisk, Survival } from "./simulated-disk.ts";

const PLATFORM = { kind: "platform" } as const;
const TABLE = { sql: "CREATE TABLE IF NOT EXISTS notes (text TEXT)", params: [] };

/** A session or room as its clients have seen it. */
export interface SeenLog {
  readonly tenantId: string;
  readonly logId: string;
  readonly isRoom: boolean;
  readonly events: string[];
  /** Number of events that must survive; -1 if the log itself need not. */
  promised: number;
  isDeleted: boolean;
}

type Method = "commit" | "transact" | "applyWal" | "applyRoomEvents" | "openRoomLog" | "hydrate" | "emptyWal" | "close";

/** Writes to a storage in another process, and compares what it has acknowledged with what a power cut leaves. */
export class Workload {
  readonly logs: SeenLog[] = [];
  readonly #disk: SimulatedDisk;
  readonly #sync: DataSync;
  #child!: ChildProcess;
  readonly #notes = { written: 0, promised: 0 };

  constructor(disk: SimulatedDisk, sync: DataSync) {
    this.#disk = disk;
    this.#sync = sync;
    onTestFinished(() => this.kill());
  }

  async start(): Promise<void> {
    const { dataDir, env } = this.#disk;
    this.#child = fork(new URL("storage-process.ts", import.meta.url), [dataDir, this.#sync], { env, execArgv: [] });
    await once(this.#child, "message");
  }

  async kill(): Promise<void> {
    if (this.#child.kill("SIGKILL")) await once(this.#child, "exit");
  }

  async call<Name extends Method>(method: Name, ...args: Parameters<Storage[Name]>): Promise<Awaited<ReturnType<Storage[Name]>>> {
    this.#child.send([method, args]);
    const [[result]] = await once(this.#child, "message");
    return result;
  }

  async create(tenantId: string, isRoom = false): Promise<SeenLog> {
    const logId = randomUUID();
    const record = newRecord(logId, { agentType: "echo", name: "", projectId: null, metadata: {}, cwd: null, createdBy: "ada" }, 1);
    if (isRoom) await this.call("openRoomLog", tenantId, { logId, roomId: logId, since: 0 });
    else await this.call("transact", { kind: "registry", tenantId }, [insertSession(record)]);
    const log = { tenantId, logId, isRoom, events: [], promised: -1, isDeleted: false };
    this.logs.push(log);
    return log;
  }

  async append({ tenantId, logId, isRoom, events }: SeenLog, size = 10): Promise<void> {
    const seq = events.length + 1;
    const json = JSON.stringify({ type: "text_delta", seq, ts: 1, event: "message", text: randomUUID().padEnd(size) });
    await this.call("commit", [{ kind: isRoom ? SECTION.roomEvents : SECTION.events, tenantId, logId, firstSeq: seq, texts: [json] }]);
    events.push(json);
  }

  apply({ tenantId, logId, isRoom }: SeenLog): Promise<void> {
    return isRoom ? this.call("applyRoomEvents", tenantId) : this.call("applyWal", { sessionId: logId });
  }

  async delete(log: SeenLog): Promise<void> {
    await this.call("commit", [{ kind: SECTION.deleted, tenantId: log.tenantId, logId: log.logId, firstSeq: 0, texts: [] }]);
    log.isDeleted = true;
  }

  async changePlatform(): Promise<void> {
    await this.call("transact", PLATFORM, [TABLE, { sql: "INSERT INTO notes VALUES ('')", params: [] }]);
    this.#notes.written++;
  }

  /** Requires that everything so far survives. */
  promise(): void {
    for (const log of this.logs) log.promised = log.events.length;
    this.#notes.promised = this.#notes.written;
  }

  /** Recovers from a power cut at this moment, and checks the result. The process continues. Returns the logs with a new epoch. */
  async checkCut(survives: Survival): Promise<SeenLog[]> {
    if (this.#sync === "commit") this.promise();
    const root = await this.#whileStopped(() => this.#disk.cut(survives));
    const faults: { error: { failure: string } }[] = [];
    const { storage } = await Storage.open({ root, migrations: MIGRATIONS, openDatabases: 40, onFault: (fault) => faults.push(fault) });
    const renewed: SeenLog[] = [];
    try {
      for (const log of this.logs) if (await checkLog(storage, log)) renewed.push(log);
      await storage.transact(PLATFORM, [TABLE]);
      expect((await storage.query(PLATFORM, "SELECT * FROM notes", [])).length).toBeGreaterThanOrEqual(this.#notes.promised);
    } finally {
      await storage.close();
    }
    // The registry may have recorded events that the log has lost.
    expect(faults.filter(({ error }) => error.failure !== "lost" || renewed.length === 0)).toEqual([]);
    if (this.#sync === "commit") expect(renewed).toEqual([]);
    return renewed;
  }

  async #whileStopped<T>(run: () => T): Promise<T> {
    const threads = `/proc/${this.#child.pid}/task`;
    this.#child.kill("SIGSTOP");
    await eventually(() => {
      for (const id of readdirSync(threads)) expect(readFileSync(`${threads}/${id}/stat`, "utf8")).toContain(") T ");
    });
    const result = run();
    this.#child.kill("SIGCONT");
    return result;
  }
}

/** Returns whether the log has got a new epoch because of the power cut. */
async function checkLog(storage: Storage, seen: SeenLog): Promise<boolean> {
  const found = await readLog(storage, seen);
  if (seen.isDeleted) expect(found).toBeNull();
  else expect(found?.events.length ?? -1, "events that survived").toBeGreaterThanOrEqual(seen.promised);
  if (found === null) return false;
  const { events, epoch } = found;
  expect(events).toEqual(seen.events.slice(0, events.length));
  if (events.length < seen.events.length) expect(lastUnambiguousSeq(epoch), "epoch after a loss").toBeLessThanOrEqual(events.length);
  return Number.isFinite(lastUnambiguousSeq(epoch));
}

async function readLog(storage: Storage, { tenantId, logId, isRoom }: SeenLog): Promise<{ epoch: string; events: string[] } | null> {
  if (isRoom) {
    const { epoch, lastSeq } = await storage.openRoomLog(tenantId, { logId, roomId: logId, since: 0 });
    const { texts } = await storage.roomEvents(tenantId, { logId, afterSeq: 0, untilSeq: lastSeq, maxCount: 1e6, maxBytes: 1e9 });
    return { epoch, events: texts };
  }
  const session = await storage.hydrate(tenantId, logId);
  return session && { epoch: session.row.epoch, events: (await storedEvents(storage, logId)).map((event) => JSON.stringify(event)) };
}
