import { mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import type { SessionFiles } from "../../core/storage/file-store/session-files.ts";
import { readDatabase } from "../../core/storage/sqlite/open-database.ts";
import { removeAtOnce, type SessionStore } from "../../features/import-export/session-store.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { Cluster } from "../cluster.ts";
import type { Query } from "../database/database.ts";
import type { NumberedSection } from "../logs/log-table.ts";
import { eventsAfter, turnSections } from "../logs/session-sections.ts";
import type { SharedLogs } from "../logs/shared-logs.ts";

/** Size of the sections that one statement stores, in bytes. Reading them blocks the event loop for about a millisecond. */
const WRITE_BYTES = 1024 * 1024;
const FOREIGN_LOG = "SELECT FROM log WHERE log_id = $1 AND number = 1 AND tenant_id <> $2";

/** Stores imported sessions of a cluster: their files in `Layout.files`, and then their logs in PostgreSQL. */
export class SharedSessionStore implements SessionStore {
  readonly #layout: Layout;
  readonly #files: SessionFiles;
  readonly #hasBucket: boolean;
  readonly #query: Query;
  readonly #logs: Pick<SharedLogs, "write" | "remove">;

  constructor({ storage: { layout, files, logs }, database, config }: Cluster) {
    this.#files = files.sessions;
    this.#hasBucket = config.filesBucket !== null;
    this.#query = database.query;
    this.#layout = layout;
    this.#logs = logs;
  }

  async add(tenantId: string, records: readonly SessionRecord[], staging: Layout, register: () => Promise<unknown>): Promise<void> {
    await mkdir(this.#layout.sessions, { recursive: true });
    let sections: NumberedSection[] = [];
    let bytes = 0;
    for (const record of records) {
      // The folder keeps other imports from taking the ID, also if the session has no files.
      await mkdir(staging.session(record.id), { recursive: true });
      await writeFile(staging.importMark(record.id), tenantId);
      // Another gateway may have discarded an attempt of this one.
      if (this.#hasBucket && (await this.#isMarked(tenantId, record.id))) await removeAtOnce(this.#layout, record.id);
      await rename(staging.session(record.id), this.#layout.session(record.id));
      for (const section of sectionsOf(tenantId, record, staging)) {
        sections.push(section);
        bytes += section.payload.length;
        if (bytes < WRITE_BYTES) continue;
        await this.#logs.write(sections);
        [sections, bytes] = [[], 0];
      }
      await removeTree(staging.sessionData(record.id));
    }
    if (sections.length > 0) await this.#logs.write(sections);
    await register();
    for (const { id } of records) await rm(this.#layout.importMark(id), { force: true });
  }

  async discard(tenantId: string, sessionId: string): Promise<void> {
    const isMarked = await this.#isMarked(tenantId, sessionId);
    // The mark may be on another disk.
    const isOwn = this.#hasBucket ? (await this.#query(FOREIGN_LOG, [sessionId, tenantId])).length === 0 : isMarked;
    if (!isOwn) return;
    await this.#logs.remove([sessionId]);
    if (isMarked) await removeAtOnce(this.#layout, sessionId);
    await this.#files.remove(tenantId, sessionId);
  }

  async #isMarked(tenantId: string, sessionId: string): Promise<boolean> {
    return (await readFile(this.#layout.importMark(sessionId), "utf8").catch(nullIfMissing)) === tenantId;
  }
}

/** Opens the database for each section, because the caller waits between them. */
function* sectionsOf(tenantId: string, { id, lastSeq }: SessionRecord, staging: Layout): Generator<NumberedSection> {
  // An imported session has no queued turns.
  const turns = lastSeq === 0 ? [] : (readDatabase(staging.sessionDatabase(id), turnSections)?.before ?? []);
  yield* turns.map((section, at) => ({ ...section, tenantId, logId: id, number: at + 1 }));
  for (let [afterSeq, number] = [0, turns.length + 1]; afterSeq < lastSeq; number++) {
    const run = readDatabase(staging.sessionDatabase(id), (database) => eventsAfter(database, afterSeq, lastSeq));
    if (run === null) throw new Error(`The imported session ${id} lacks its events after ${afterSeq}.`);
    yield { ...run.section, tenantId, logId: id, number };
    afterSeq = run.lastSeq;
  }
}
